# The platform of tests/soak/valkey.
name: queue
machines: {node1: 192.0.2.11, node2: 192.0.2.12, node3: 192.0.2.13}
entry: {address: 192.0.2.100}
applications:
  web:
    on: [node1, node3]
    files: queue
    command: /usr/bin/python3 server.py
    health: /health
valkey: {on: [node1, node2], settings: {maxmemory: 64mb}}
backups: {to: /mnt/backups}
alerts: {webhook: "https://hooks.example.org/queue"}
