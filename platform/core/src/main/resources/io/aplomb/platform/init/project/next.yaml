name: Next.js
if: {package.json: '"next"\s*:'}
unless: {Gemfile requirements.txt pyproject.toml composer.json: ""}
rules:
  - if: {next.config.*: 'output\s*:\s*["'']export'}
    refuse: with output 'export', Next.js has no server; remove that setting
  - if: {package.json: '"next"\s*:\s*"[\^~]?(1[6-9]|[2-9]\d)\.'}
    application: {requires: ["node >= 20.9"]}
  - use: npm
  # Each machine builds, and would otherwise give its files another random name.
  - if: {next.config.*: generateBuildId}
    application: {build: "{{prepare}}{{manager}} run build"}
  - application:
      build: >-
        {{prepare}}{{manager}} run build && old=$(cat .next/BUILD_ID) && new=$(echo "$RELEASE" | sha256sum | cut -c "1-${#old}") &&
        mv ".next/static/$old" ".next/static/$new" && grep -rlZF --exclude-dir=cache -e "$old" .next | xargs -0 sed -i "s/$old/$new/g"
      command: node_modules/.bin/next start
      scratch: [.next]
      health: /
      environment: {NEXT_SERVER_ACTIONS_ENCRYPTION_KEY: "{{random:actions-key}}", NEXT_TELEMETRY_DISABLED: 1}
  - if: {package.json: '"next-auth"\s*:'}
    application: {environment: {NEXTAUTH_URL: "{{url}}", NEXTAUTH_SECRET: "{{random:auth-secret}}", AUTH_SECRET: "{{random:auth-secret}}"}}
  - use: node-data
