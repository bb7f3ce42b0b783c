name: Rails
if: {config/application.rb: 'Rails::Application'}
rules:
  - use: bundler
  - if: {Gemfile.lock: '^    pg \('}
    database: postgresql
  - if: {Gemfile.lock: '^    (?<adapter>mysql2|trilogy) \('}
    unless: {$engine: ""}
    database: mariadb
    let: {server: "{{adapter}}://${DATABASE_USER}:${DATABASE_PASSWORD}@${DATABASE_HOST}:${DATABASE_PORT}"}
    application: {environment: {DATABASE_URL: "{{server}}/${DATABASE_NAME}"}}
  - if: {Gemfile.lock: '^    sqlite3 \('}
    unless: {$engine: ""}
    sqlite: true
    application:
      command: bundle exec rails db:prepare && exec bundle exec puma -b tcp://0.0.0.0:$PORT
      environment: {DATABASE_URL: "sqlite3:storage/production.sqlite3"}
    note: for a replicated database and several instances, run 'bin/rails db:system:change --to=postgresql' before 'aplomb init'
  - if: {config/database.yml: 'db/queue_migrate', $engine: ""}
    application: {database: ["{{database}}", "{{database}}_cache", "{{database}}_queue", "{{database}}_cable"]}
    rules:
      - if: {$server: ""}
        application:
          environment:
            CACHE_DATABASE_URL: "{{server}}/{{database}}_cache"
            QUEUE_DATABASE_URL: "{{server}}/{{database}}_queue"
            CABLE_DATABASE_URL: "{{server}}/{{database}}_cable"
  - if: {Gemfile.lock: '^    (jsbundling-rails|cssbundling-rails|webpacker|shakapacker|vite_rails) \('}
    application: {packages: [npm]}
    note: the build of the assets needs the project's package manager for JavaScript on the machines
  - if: {Gemfile.lock: '^    (propshaft|sprockets-rails) \('}
    unless: {config/application.rb: '^\s*config\.api_only\s*=\s*true|^#\s*require "sprockets/railtie"'}
    application: {build: bundle exec rails assets:precompile, static: {/assets: public/assets}}
  - unless: {Gemfile.lock: '^    puma \(', $web: ""}
    refuse: the Gemfile has no Puma; add it, or a Procfile with a line 'web'
  - if: {$engine: ""}
    application: {release: bundle exec rails db:prepare}
  - application:
      command: bundle exec puma -b tcp://0.0.0.0:$PORT
      shared: [storage]
      scratch: [tmp, log]
      environment:
        RAILS_ENV: production
        RAILS_LOG_TO_STDOUT: 1
        RAILS_SERVE_STATIC_FILES: 1
        SECRET_KEY_BASE: "{{random:key-1}}{{random:key-2}}"
  - if: {config/routes.rb: '^\s*get\s+["'']/?(?<health>up|health\w*)["'']'}
    application: {health: "/{{health}}"}
  - if: {config/*.yml config/environments/production.rb config/initializers/*.rb app/*/*.rb: '^[^#\n]*\.credentials\b'}
    application: {environment: {RAILS_MASTER_KEY: "{{ask:master-key}}"}}
  - if: {Gemfile.lock: '^    (sidekiq|redis) \('}
    valkey: true
  - unless: {$workers: ""}
    rules:
      - if: {Gemfile.lock: '^    sidekiq \('}
        application: {workers: {sidekiq: {command: bundle exec sidekiq}}}
      - if: {Gemfile.lock: '^    good_job \('}
        application: {workers: {good-job: {command: bundle exec good_job start}}}
      - if: {Gemfile.lock: '^    solid_queue \(', $engine: ""}
        application: {workers: {jobs: {command: bundle exec rails solid_queue:start}}}
      - if: {Gemfile.lock: '^    solid_queue \('}
        unless: {$engine: ""}
        application: {environment: {SOLID_QUEUE_IN_PUMA: 1}}
