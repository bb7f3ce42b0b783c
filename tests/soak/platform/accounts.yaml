# The platform of tests/soak/restore, which replaces the engine. The application "other" must not notice a restore of "web".
name: accounts
machines: {node1: 192.0.2.11, node2: 192.0.2.12, node3: 192.0.2.13}
entry: {address: 192.0.2.100}
random-secrets: [key, former-key, other-key]
applications:
  web:
    files: web
    release: /usr/bin/python3 server.py migrate
    command: /usr/bin/python3 server.py
    health: /health
    environment: {KEY: "{secret:key}", FORMER_KEY: "{secret:former-key}"}
    workers: {clock: {command: exec sleep infinity, single: true}}
    jobs: {tick: {schedule: "* * * * *", command: "true"}}
  other:
    on: node1
    host: other.example
    port: 8090
    files: other
    release: /usr/bin/python3 server.py migrate
    command: /usr/bin/python3 server.py
    health: /health
    environment: {KEY: "{secret:other-key}", FORMER_KEY: "{secret:other-key}"}
database: {engine: postgresql}
valkey: {}
files: {disk: /srv, root-disk: true, mount: /srv/documents}
backups: {to: /mnt/backups}
