version: 2
updates:
  # The root pom.xml lists every module. For Netty and Ratis, follow docs/internals/library-internals.md.
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    commit-message:
      prefix: build
    # CI takes about an hour, so routine updates share one pull request. Netty and Ratis need a review of their own.
    groups:
      libraries:
        update-types: [minor, patch]
        exclude-patterns: ["io.netty:*", "org.apache.ratis:*"]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    commit-message:
      prefix: ci
    groups:
      actions:
        patterns: ["*"]
