# The platform of the thesis "PROGRES", limited to the parts that Aplomb provides. Names and addresses follow the thesis.
about: "PROGRES: two balancers, two machines with two Tomcats each, a replicated database, a witness"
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
      aplomb:
        only: networks
        run: >-
          mkdir -p /etc/aplomb && ln -sf /etc/haproxy/haproxy.cfg /etc/keepalived/keepalived.conf /etc/aplomb &&
          exec aplomb daemon
        ready: "192.168.112.180:80"
      # The virtual address may be on the other machine, so also wait for this one.
      listening: {only: networks, run: "until ss -Hltn 'sport = 80' | grep -q .; do sleep 0.1; done", once: true}
      proxy: {only: loopback, run: exec haproxy -db -f /etc/haproxy/haproxy.cfg, ready: 80}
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
  witness:
    about: votes, measures availability, and runs no resource
    addresses: {lan: 192.168.112.190}
    files:
      /etc/aplomb/token: {text: "a secret of this lab alone\n"}
      /etc/mon/mon.cf: mon.cf
    services:
      # Monitoring is added once the platform serves, so that its first start does not count as an outage.
      aplomb:
        only: networks
        run: >-
          [ -e /etc/aplomb/mon.cf ] ||
          { until [ -e "$SHARED_DISK/serving" ]; do sleep 0.2; done; ln -s /etc/mon/mon.cf /etc/aplomb; kill -HUP $$; } &
          exec aplomb daemon
  tomcat2:
    about: two Tomcats and the replica of the database
    addresses: {lan: 192.168.112.174}
    aplomb-as: &cluster-programs [pcs, crm_mon]
    files:
      /etc/aplomb/token: {text: "a secret of this lab alone\n"}
      /etc/progres/postgresql.sh: postgresql.sh
      /etc/progres/tomcat.sh: tomcat.sh
    services:
      postgresql: &postgresql {only: networks, run: exec sh /etc/progres/postgresql.sh, once: true}
      aplomb: {only: networks, run: exec aplomb daemon}
      app1: &app1 {only: loopback, run: exec sh /etc/progres/tomcat.sh app1 8081, ready: 8081}
      app2: &app2 {only: loopback, run: exec sh /etc/progres/tomcat.sh app2 8082, ready: 8082}
  # Boots last, because it forms the cluster from the running machines.
  tomcat1:
    about: two Tomcats and the first primary of the database
    addresses: {lan: 192.168.112.177}
    aplomb-as: *cluster-programs
    files:
      /etc/aplomb/token: {text: "a secret of this lab alone\n"}
      /etc/progres/cluster.sh: cluster.sh
      /etc/progres/cluster.xml: cluster.xml
      /etc/progres/postgresql.sh: postgresql.sh
      /etc/progres/tomcat.sh: tomcat.sh
    services:
      postgresql: *postgresql
      aplomb: {only: networks, run: exec aplomb daemon}
      resources: {only: networks, run: exec sh /etc/progres/cluster.sh, once: true}
      serving:
        only: networks
        run: test -e "$SHARED_DISK/serving" || { aplomb crm_resource --wait && touch "$SHARED_DISK/serving"; }
        once: true
      # In loopback mode, the cluster's resources run as plain services, and the database has no replica.
      database:
        only: loopback
        run: >-
          program=$(readlink -f "$(command -v aplomb)");
          exec "${program%/*}/examples/progres/database" run /srv/database/data 192.168.112.175
        ready: "192.168.112.175:5432"
      app1: *app1
      app2: *app2

left-out:
  percona1, percona2: PostgreSQL is used instead, and runs on the machines of the Tomcats
  glusterfs1, glusterfs2: file servers are not implemented yet; documents are in the database
  cerist: the recovery site is in the lab two-sites
