name: Laravel
if: {artisan: "", composer.json: ""}
rules:
  - use: composer
  - if: {.env .env.example: '^DB_CONNECTION=["'']?(?<connection>mysql|mariadb)'}
    database: mariadb
  - if: {.env .env.example: '^DB_CONNECTION=["'']?sqlite'}
    unless: {$engine: ""}
    note: the platform's database takes the place of SQLite, and begins empty
  - database: postgresql
    let: {connection: pgsql}
  - unless: {$web: ""}
    application: {php: public}
  # 'config:cache' would keep the database's password after a rotation.
  - application:
      build: "{{prepare}} && php artisan storage:link --force{{assets}}"
      release: php artisan migrate --force
      shared: [storage/app, storage/framework/sessions]
      scratch: [storage, bootstrap/cache]
      jobs: {schedule: {schedule: "* * * * *", command: php artisan schedule:run}}
      environment:
        APP_ENV: production
        APP_DEBUG: false
        APP_URL: "{{url}}"
        APP_KEY: "{{random:app-key}}"
        LOG_CHANNEL: stderr
        DB_CONNECTION: "{{connection}}"
        DB_URL: ${DATABASE_URL}
  - if: {bootstrap/app.php: 'health:\s*["''](?<health>/[\w/-]*)'}
    application: {health: "{{health}}"}
  - if: {.env .env.example: '^(QUEUE_CONNECTION|CACHE_STORE|CACHE_DRIVER|SESSION_DRIVER)=["'']?redis'}
    valkey: true
    let: {queue: redis}
    application: {environment: {CACHE_STORE: redis, CACHE_DRIVER: redis, SESSION_DRIVER: redis}}
  - if: {database/migrations/*create_jobs*: ""}
    let: {queue: database}
  - if: {$queue: ""}
    application: {environment: {QUEUE_CONNECTION: "{{queue}}"}}
    rules:
      - unless: {$workers: ""}
        application: {workers: {queue: {command: php artisan queue:work}}}
