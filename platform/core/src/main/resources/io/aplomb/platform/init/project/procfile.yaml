name: a Procfile
if: {Procfile: '^\s*web\s*:'}
rules:
  - if: {Gemfile: ""}
    use: bundler
  - if: {requirements.txt pyproject.toml Pipfile: ""}
    unless: {Gemfile: ""}
    let: {extra: gunicorn}
    use: python
  - if: {composer.json: ""}
    unless: {Gemfile requirements.txt pyproject.toml Pipfile: ""}
    use: composer
    rules:
      - application: {build: "{{prepare}}{{assets}}"}
  - if: {requirements.txt pyproject.toml Gemfile composer.json: '(?i)mysql|mariadb'}
    database: mariadb
  - if: {"*.py *.rb *.php *.go *.sh app.json */*.py */*.rb": 'DATABASE_(URL|HOST)|heroku-postgresql'}
    database: postgresql
  - if: {"*.py *.rb *.php *.go *.sh app.json */*.py */*.rb": 'REDIS_URL|heroku-redis'}
    valkey: true
  - if: {"*.py *.rb *.go": '["''](?<health>/(health|healthz|up))["'']'}
    application: {health: "{{health}}"}
