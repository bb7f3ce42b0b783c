# A replicated PostgreSQL behind a load balancer. The database, its user and the password are all "app".
about: "PostgreSQL on three machines: writes at 192.0.2.100:5432, reads at 192.0.2.100:5433"
networks:
  lan: 192.0.2.0/24
hosts:
  database: 192.0.2.100

machines:
  db1:
    about: database server, the first primary
    addresses: {lan: 192.0.2.11}
    files: &token
      /etc/aplomb/token: {text: "a secret of this lab alone\n"}
    services: &daemon
      aplomb: {only: networks, run: exec aplomb daemon}
  db2:
    about: database server
    addresses: {lan: 192.0.2.12}
    files: *token
    services: *daemon
  db3:
    about: database server
    addresses: {lan: 192.0.2.13}
    files: *token
    services: *daemon
  lb1:
    about: load balancer
    addresses: {lan: 192.0.2.21}
    files:
      /etc/aplomb/token: {text: "a secret of this lab alone\n"}
      /etc/aplomb/haproxy.cfg: haproxy.cfg
      /etc/lab/database.sh: ../common/database.sh
    services:
      address: {only: networks, run: ip address replace 192.0.2.100/24 dev eth0, once: true}
      aplomb: {only: networks, run: exec aplomb daemon, ready: 5432}
      setup: {only: networks, run: "exec sh /etc/lab/database.sh postgresql db1,db2,db3", once: true}
  client:
    about: a client
    addresses: {lan: 192.0.2.1}
    publish: {15432: "192.0.2.100:5432", 15433: "192.0.2.100:5433"}
