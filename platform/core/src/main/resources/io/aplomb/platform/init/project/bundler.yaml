# The dependencies of a Ruby project.
rules:
  - if: {.ruby-version: '\A\s*(ruby-)?(?<ruby>\d\.\d{1,2})'}
    application: {requires: ["ruby >= {{ruby}}"]}
  - if: {Gemfile: '^ruby\s+["''][\s>=~]*(?<stated>\d\.\d{1,2})'}
    application: {requires: ["ruby >= {{stated}}"]}
  - if: {Gemfile: '^ruby\s+(file:|["'']\d)'}
    note: Bundler accepts only exactly this version of Ruby; write a range such as ">= 3.1", or install that version on the machines
  - unless: {Gemfile.lock: ""}
    refuse: there is no Gemfile.lock; run 'bundle lock'
  - application: {packages: [ruby-bundler]}
  - unless: {Gemfile: '^\s*source\b'}
    note: the Gemfile names no source, so the machines need its gems as packages; list them in 'packages'
  - if: {Gemfile: '^\s*source\b'}
    application:
      packages: [build-essential, ruby-dev, pkgconf, libyaml-dev]
      dependencies: {run: bundle install, inputs: [Gemfile, Gemfile.lock], keep: [vendor/bundle], variables: [BUNDLE_*]}
      environment: {BUNDLE_PATH: vendor/bundle, BUNDLE_WITHOUT: "development:test"}
    rules:
      - if: {.ruby-version: ""}
        application: {dependencies: {inputs: [.ruby-version]}}
      - if: {Gemfile.lock: '^    pg \('}
        application: {packages: [libpq-dev]}
      - if: {Gemfile.lock: '^    mysql2 \('}
        application: {packages: [libmariadb-dev]}
      - if: {Gemfile.lock: '^    ruby-vips \('}
        application: {packages: [libvips42]}
      - if: {Gemfile.lock: '^GIT$'}
        application: {packages: [git]}
