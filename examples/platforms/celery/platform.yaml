# Django with Celery. node1 and node2 need gunicorn, python3-celery, python3-django, python3-dj-database-url, python3-psycopg2 and python3-redis.
name: shop
machines: {node1: 192.0.2.11, node2: 192.0.2.12, node3: 192.0.2.13}
witness: node3
entry: {address: 192.0.2.100}
applications:
  web:
    on: [node1, node2]
    files: shop
    build: python3 manage.py collectstatic --noinput
    release: python3 manage.py migrate --noinput
    command: gunicorn shop.wsgi --threads 4
    static: {/static: static}
    health: /up
    workers:
      celery:
        command: python3 -m celery -A shop worker --concurrency 2 --loglevel info
        health: python3 -m celery -A shop inspect ping --timeout 5 --destination celery@$(hostname)
      beat: {command: python3 -m celery -A shop beat --loglevel info, single: true}
    environment:
      PATH: /usr/bin:/bin
      DJANGO_SETTINGS_MODULE: shop.settings
      SECRET_KEY: "{secret:django-key}"
database: {engine: postgresql, on: [node1, node2]}
valkey: {on: [node1, node2]}
