name: wagtail
machines:
  node1: 192.0.2.11
  node2: 192.0.2.12
  node3: 192.0.2.13
witness: node3
entry: {address: 192.0.2.100}
applications:
  web:
    on: [node1, node2]
    command: /opt/wagtail/bin/gunicorn cms.wsgi --threads 4
    files: cms
    port: 8080
    health: /
    # added
    build: python manage.py collectstatic --noinput
    release: python manage.py migrate --noinput
    static: {/static: static, /media/images: "${FILES}/images"}
    jobs:
      publish: {schedule: "*/10 * * * *", command: python manage.py publish_scheduled}
    environment:
      PATH: /opt/wagtail/bin:/usr/bin:/bin
      DJANGO_SETTINGS_MODULE: cms.settings.production
      SECRET_KEY: "{secret:django-key}"
database: {engine: postgresql, on: [node1, node2]}
# added
files: {on: [node1, node2], disk: /srv/bricks, root-disk: true, mount: /srv/shared}
