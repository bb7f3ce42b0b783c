# The exercise of Module 16: two load balancers share a virtual address in front of three application servers.
about: "Module 16: two load balancers, one virtual address, three application servers"
networks:
  lan: 192.168.1.0/24
hosts:
  www: 192.168.1.100

machines:
  app1:
    about: application server
    addresses: {lan: 192.168.1.11}
    services: &application
      app: {run: 'exec aplomb demo-server "$(hostname)" 0.0.0.0:8080', ready: 8080}
  app2:
    about: application server
    addresses: {lan: 192.168.1.12}
    services: *application
  app3:
    about: application server, backup only
    addresses: {lan: 192.168.1.13}
    services: *application
  lb1:
    about: load balancer, higher priority
    addresses: {lan: 192.168.1.101}
    aplomb-as: &programs [haproxy, keepalived]
    files:
      /etc/haproxy/haproxy.cfg: haproxy.cfg
      /etc/haproxy/certs/site.pem: site.pem
      /etc/haproxy/errors/400.http: &bad {text: "HTTP/1.0 400 Bad request\r\nConnection: close\r\n\r\nnot understood\n"}
      /etc/haproxy/errors/503.http: &none {text: "HTTP/1.0 503 Unavailable\r\nConnection: close\r\n\r\nno server\n"}
      /etc/keepalived/keepalived.conf: lb1.keepalived.conf
      /etc/keepalived/notify.sh: notify.sh
    services: &balancer
      aplomb:
        only: networks
        run: >-
          mkdir -p /etc/aplomb /run/haproxy && ln -sf /etc/haproxy/haproxy.cfg /etc/keepalived/keepalived.conf /etc/aplomb &&
          exec aplomb daemon
        ready: "192.168.1.100:443"
      # The virtual address may be on the other machine, so also wait for this one.
      listening: {only: networks, run: "until ss -Hltn 'sport = 443' | grep -q .; do sleep 0.1; done", once: true}
      proxy: {only: loopback, run: mkdir -p /run/haproxy && exec haproxy -db -f /etc/haproxy/haproxy.cfg, ready: 443}
  lb2:
    about: load balancer
    addresses: {lan: 192.168.1.102}
    aplomb-as: *programs
    files:
      /etc/haproxy/haproxy.cfg: haproxy.cfg
      /etc/haproxy/certs/site.pem: site.pem
      /etc/haproxy/errors/400.http: *bad
      /etc/haproxy/errors/503.http: *none
      /etc/keepalived/keepalived.conf: lb2.keepalived.conf
    services: *balancer
  client:
    about: a client
    addresses: {lan: 192.168.1.1}
    publish: {8081: "192.168.1.100:80", 8443: "192.168.1.100:443", 8404: "192.168.1.100:8404"}
  # The databases stay off until `aplomb lab start`. db1 comes last, because it forms their cluster.
  witness:
    about: the third vote of the databases
    boot: false
    addresses: {lan: 192.168.1.30}
    files: &token
      /etc/aplomb/token: {text: "a secret of this lab alone\n"}
    services: &daemon
      aplomb: {only: networks, run: exec aplomb daemon}
  db2:
    about: MariaDB, the first replica
    boot: false
    addresses: {lan: 192.168.1.20}
    files: *token
    services: *daemon
  db1:
    about: MariaDB, the first primary
    boot: false
    addresses: {lan: 192.168.1.10}
    files:
      /etc/aplomb/token: {text: "a secret of this lab alone\n"}
      /etc/lab/database.sh: ../common/database.sh
    services:
      aplomb: {only: networks, run: exec aplomb daemon}
      setup: {only: networks, run: "exec sh /etc/lab/database.sh mariadb db1,db2 witness 192.168.1.110", once: true}

left-out:
  chroot, user, group and daemon in haproxy.cfg: the host may have no haproxy user, and the lab supervises the process
