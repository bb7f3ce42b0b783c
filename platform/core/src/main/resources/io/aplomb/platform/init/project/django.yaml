name: Django
if: {manage.py: 'DJANGO_SETTINGS_MODULE["''],\s*["''](?<default>(?<package>\w+)[\w.]*)["'']'}
rules:
  - if: {"*/settings/production.py": ""}
    let: {settings: "{{package}}.settings.production"}
  - let: {settings: "{{default}}"}
  - if: {"*/settings.py */settings/*.py": '^[^#\n]*django\.db\.backends\.mysql'}
    database: mariadb
    let: {backend: django.db.backends.mysql, extra: gunicorn mysqlclient, driver: python3-mysqldb}
  - if: {"*/settings.py */settings/*.py": '^[^#\n]*django\.db\.backends\.sqlite3'}
    note: the platform's database takes the place of SQLite, and begins empty
  - database: postgresql
    let: {backend: django.db.backends.postgresql, extra: gunicorn psycopg2-binary, driver: python3-psycopg2}
  - if: {requirements.txt requirements/*.txt pyproject.toml: '(?i)\bdjango\s*[=>~]=\s*[6-9]'}
    application: {requires: ["python3 >= 3.12"]}
  - use: python
  - unless: {$environment: ""}
    application: {packages: [python3-django, gunicorn, "{{driver}}"], environment: {PATH: "/usr/bin:/bin"}}
    note: the project lists no requirements, so it runs on Debian's Django
  - application:
      build: python3 manage.py collectstatic --noinput
      release: python3 manage.py migrate --noinput
      command: python3 -m gunicorn {{package}}.wsgi --bind 0.0.0.0:$PORT --workers 2 --threads 4
      shared: [media]
      static: {/static: staticfiles}
      environment:
        DJANGO_SETTINGS_MODULE: aplomb_settings
        SECRET_KEY: "{{random:secret-key}}"
        ALLOWED_HOSTS: "{{hosts}},localhost"
    note: create the first user with 'aplomb app run -- python3 manage.py createsuperuser'
    files:
      aplomb_settings.py: |
        """The project's settings, with the database, the names and the directories of the platform."""
        import os

        from {{settings}} import *  # noqa: F403

        DEBUG = False
        SECRET_KEY = os.environ["SECRET_KEY"]
        ALLOWED_HOSTS = os.environ["ALLOWED_HOSTS"].split(",")
        SECURE_PROXY_SSL_HEADER = ("HTTP_X_FORWARDED_PROTO", "https")

        DATABASES = globals().get("DATABASES", {})
        _own = DATABASES.get("default", {})
        DATABASES["default"] = {
            **(_own if "sqlite" not in _own.get("ENGINE", "sqlite") else {"ENGINE": "{{backend}}"}),
            **{key: os.environ["DATABASE_" + key] for key in ("HOST", "PORT", "NAME", "USER", "PASSWORD")},
        }

        STATIC_URL = "/static/"
        STATIC_ROOT = os.path.join(os.environ["RELEASE"], "staticfiles")
        MEDIA_ROOT = os.path.join(os.environ["FILES"], "media")

        if "REDIS_URL" in os.environ:
            CELERY_BROKER_URL = os.environ["REDIS_URL"]

        # Without DEBUG, Django would only send its errors by mail.
        LOGGING = globals().get("LOGGING") or {
            "version": 1,
            "disable_existing_loggers": False,
            "handlers": {"stderr": {"class": "logging.StreamHandler"}},
            "root": {"handlers": ["stderr"], "level": "WARNING"},
        }
  # Wagtail checks who may read a document.
  - if: {"*/settings.py */settings/*.py": '["'']wagtail["'']'}
    let: {served: ""}
    application: {static: {/media/images: media/images}, health: /admin/login/}
  - if: {"*/settings.py */settings/*.py": '^MEDIA_URL\s*=\s*["'']/?(?<media>[\w-]+)/["'']'}
    unless: {$served: ""}
    application: {static: {"/{{media}}": media}}
  - if: {"*/urls.py": '^\s*path\(["''](?<health>health[\w-]*/?|up/?)["'']'}
    application: {health: "/{{health}}"}
  - if: {"*/urls.py": '^\s*path\(["''](?<admin>[\w-]+/)["''],\s*admin\.site\.urls'}
    application: {health: "/{{admin}}login/"}
  - if: {requirements.txt requirements/*.txt pyproject.toml Pipfile: '(?i)\bredis\b'}
    valkey: true
  - if: {"*/celery.py": 'Celery\('}
    valkey: true
    rules:
      - unless: {$workers: ""}
        application: {workers: {celery: {command: "python3 -m celery -A {{package}} worker"}}}
        rules:
          - if: {"*/celery.py */settings.py */settings/*.py": '(?i)beat_schedule'}
            application: {workers: {beat: {command: "python3 -m celery -A {{package}} beat -s /var/tmp/{{database}}-beat", single: true}}}
