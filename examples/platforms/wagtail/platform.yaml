# Wagtail, installed in /opt/wagtail on node1 and node2. First: wagtail start cms && cp local.py cms/cms/settings
name: wagtail
machines: {node1: 192.0.2.11, node2: 192.0.2.12, node3: 192.0.2.13}
witness: node3
entry: {address: 192.0.2.100}
applications:
  cms:
    on: [node1, node2]
    files: cms
    build: python manage.py collectstatic --noinput
    release: python manage.py migrate --noinput
    command: /opt/wagtail/bin/gunicorn cms.wsgi --threads 4
    shared: media
    static: {/static: static, /media/images: media/images}
    extensions: unaccent
    workers:
      tasks: python manage.py db_worker --backend queue
    jobs:
      publish: {schedule: "*/10 * * * *", command: python manage.py publish_scheduled}
    environment:
      PATH: /opt/wagtail/bin:/usr/bin:/bin
      DJANGO_SETTINGS_MODULE: cms.settings.production
      SECRET_KEY: "{secret:django-key}"
database: {engine: postgresql, on: [node1, node2]}
files: {on: [node1, node2], disk: /srv/bricks, mount: /srv/shared}
