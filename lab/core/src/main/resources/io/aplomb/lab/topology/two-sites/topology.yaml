# The two sites of the thesis "PROGRES": the ministry (MESRS), and the recovery site (CERIST) with DR-APP, DR-BDD and DR-NFS.
about: "PROGRES at two sites, with a name server and an arbitrator in a third place"
networks:
  mesrs: 192.0.2.0/24
  cerist: 198.51.100.0/24
  internet: 203.0.113.0/24

machines:
  wan:
    about: the router between the three places
    addresses: {mesrs: 192.0.2.1, cerist: 198.51.100.1, internet: 203.0.113.1}
    services:
      forwarding: {only: networks, run: echo 1 >/proc/sys/net/ipv4/ip_forward, once: true}
  arbiter:
    about: the name server of progres.example; can be the arbitrator
    addresses: {internet: 203.0.113.53}
    files:
      /etc/aplomb/token: {text: "a secret of this lab alone\n"}
      /etc/lab/name-server.sh: name-server.sh
    services:
      route: &internet-route {only: networks, run: ip route replace default via 203.0.113.1, once: true}
      dns: {only: networks, run: exec sh /etc/lab/name-server.sh, ready: 53}
      aplomb: {only: networks, run: exec aplomb daemon}
  student:
    about: a student's PC
    addresses: {internet: 203.0.113.10}
    publish: {8080: "192.0.2.11:8080", 8081: "198.51.100.11:8080"}
    services:
      route: *internet-route
  bdd1:
    about: MESRS, the first primary of the database
    addresses: {mesrs: 192.0.2.12}
    files: &files
      /etc/aplomb/token: {text: "a secret of this lab alone\n"}
      /etc/lab/site.sh: site.sh
    services: &mesrs
      route: &mesrs-route {only: networks, run: ip route replace default via 192.0.2.1, once: true}
      aplomb: &daemon {only: networks, run: exec aplomb daemon}
  bdd2:
    about: MESRS, the replica of the database
    addresses: {mesrs: 192.0.2.13}
    files: *files
    services: *mesrs
  app1:
    about: MESRS, Tomcat and the documents
    addresses: {mesrs: 192.0.2.11}
    files: *files
    services:
      route: *mesrs-route
      aplomb: *daemon
      setup: {only: networks, run: exec sh /etc/lab/site.sh mesrs, once: true}
  dr-bdd:
    about: CERIST, the database
    addresses: {cerist: 198.51.100.12}
    files: *files
    services: &cerist
      route: &cerist-route {only: networks, run: ip route replace default via 198.51.100.1, once: true}
      aplomb: *daemon
  dr-nfs:
    about: CERIST, the file server
    addresses: {cerist: 198.51.100.13}
    files: *files
    services: *cerist
  dr-app:
    about: CERIST, Tomcat
    addresses: {cerist: 198.51.100.11}
    files: *files
    services:
      route: *cerist-route
      aplomb: *daemon
      setup: {only: networks, run: exec sh /etc/lab/site.sh cerist, once: true}
