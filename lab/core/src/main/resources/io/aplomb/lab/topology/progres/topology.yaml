# PROGRES for loopback addresses, where no cluster can run. With networks, examples/progres/platform.yaml is used instead.
# Names and addresses follow the thesis.
about: "PROGRES: two balancers, two machines with two Tomcats each, a database"
domain: progres.lab
networks:
  lan: 192.168.112.0/24
hosts:
  progres: 192.168.112.180
  database: 192.168.112.175

machines:
  haproxy1:
    about: balancer, higher priority
    addresses: {lan: 192.168.112.176}
    aplomb-as: &balancer-programs [haproxy, keepalived]
    files:
      /etc/haproxy/haproxy.cfg: haproxy.cfg
      /etc/keepalived/keepalived.conf: haproxy1.keepalived.conf
    services: &balancer-services
      vrrp: {only: networks, run: exec keepalived -n, ready: "192.168.112.180:80"}
      proxy: {run: exec haproxy -db -f /etc/haproxy/haproxy.cfg, ready: 80}
  haproxy2:
    about: balancer
    addresses: {lan: 192.168.112.178}
    aplomb-as: *balancer-programs
    files:
      /etc/haproxy/haproxy.cfg: haproxy.cfg
      /etc/keepalived/keepalived.conf: haproxy2.keepalived.conf
    services: *balancer-services
  student:
    about: a student's PC
    addresses: {lan: 192.168.112.10}
    publish: {8080: "192.168.112.180:80", 8404: "192.168.112.180:8404"}
  tomcat2:
    about: two Tomcats
    addresses: {lan: 192.168.112.174}
    files: &tomcat {/etc/progres/tomcat.sh: tomcat.sh}
    services:
      app1: &app1 {run: exec sh /etc/progres/tomcat.sh app1 8081, ready: 8081}
      app2: &app2 {run: exec sh /etc/progres/tomcat.sh app2 8082, ready: 8082}
  tomcat1:
    about: two Tomcats and the database
    addresses: {lan: 192.168.112.177}
    files: *tomcat
    services:
      database:
        only: loopback
        run: >-
          program=$(readlink -f "$(command -v aplomb)");
          exec "${program%/*}/examples/progres/database" run /srv/database/data 192.168.112.175
        ready: "192.168.112.175:5432"
      app1: *app1
      app2: *app2

left-out:
  percona1, percona2: one PostgreSQL server runs on tomcat1 instead
  glusterfs1, glusterfs2: documents are in the database
  cerist: the recovery site is in the lab two-sites
