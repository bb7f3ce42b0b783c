# Module 16: one address, two load balancers with HTTPS, three application servers of which one is spare, and a replicated database.
name: module16
machines:
  lb1: 192.168.1.101
  lb2: 192.168.1.102
  app1: 192.168.1.11
  app2: 192.168.1.12
  app3: 192.168.1.13
  db1: 192.168.1.10
  db2: 192.168.1.20
entry:
  address: 192.168.1.100/24
  on: [lb1, lb2]
  tls: {certificate: /etc/haproxy/certs/site.pem}
applications:
  web:
    on: [app1, app2, app3]
    spare: app3
    files: ../portal/web # needs python3, and psql for its page /visits
    command: python3 server.py
    health: /health
database: {engine: postgresql, on: [db1, db2]}
