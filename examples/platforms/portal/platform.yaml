# An application on two machines, with a replicated database and a witness.
name: portal
machines: {node1: 192.0.2.11, node2: 192.0.2.12, node3: 192.0.2.13}
witness: node3
entry: {address: 192.0.2.100, tls: none}
applications:
  web:
    on: [node1, node2]
    files: web
    command: python3 server.py
    health: /health
database: {engine: postgresql, on: [node1, node2]}
alerts: none
backups: none
