# The platform of tests/soak/rehearsal, which replaces the engine.
name: shop
machines: {node1: 192.0.2.11, node2: 192.0.2.12, node3: 192.0.2.13}
witness: node3
entry: {address: 192.0.2.100}
applications:
  web:
    on: [node1, node2]
    files: web
    command: /usr/bin/python3 server.py
    release: /usr/bin/python3 server.py migrate
    mask: /usr/bin/python3 server.py mask
    health: /health
    environment: {PAYMENT_KEY: "{secret:payment}"}
database: {engine: postgresql, on: [node1, node2]}
files: {on: [node1, node2], disk: /srv, root-disk: true, mount: /srv/documents}
backups: {to: /mnt/backups}
