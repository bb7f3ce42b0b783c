name: Symfony
if: {composer.json: '"symfony/framework-bundle"', bin/console: ""}
rules:
  - use: composer
  - if: {.env: '^DATABASE_URL=["'']?(mysql|mariadb)'}
    database: mariadb
  - if: {.env: '^DATABASE_URL=["'']?sqlite'}
    note: the platform's database takes the place of SQLite, and begins empty
  - if: {composer.json: '"doctrine/(orm|doctrine-bundle)"'}
    database: postgresql
  - if: {composer.json: '"doctrine/doctrine-migrations-bundle"'}
    application: {release: php bin/console doctrine:migrations:migrate --no-interaction --allow-no-migration}
  - if: {importmap.php: ""}
    let: {assets: " && php bin/console importmap:install && php bin/console asset-map:compile"}
  - unless: {$web: ""}
    application: {php: public}
  - application:
      build: "{{prepare}} && php bin/console cache:warmup && php bin/console assets:install public{{assets}}"
      shared: [public/uploads]
      scratch: [var]
      environment: {APP_ENV: prod, APP_DEBUG: 0, APP_SECRET: "{{random:app-secret}}", DEFAULT_URI: "{{url}}"}
  - if: {config/packages/messenger.yaml: '^\s+async:'}
    unless: {$workers: ""}
    application: {workers: {messenger: {command: php bin/console messenger:consume async --time-limit=3600}}}
  - if: {.env: '^MESSENGER_TRANSPORT_DSN=["'']?redis'}
    valkey: true
    application: {environment: {MESSENGER_TRANSPORT_DSN: "${REDIS_URL}/messages"}}
