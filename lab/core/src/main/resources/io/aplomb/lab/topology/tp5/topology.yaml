# The exercise TP5: an application on three web servers, behind two reverse proxies that share an address.
about: "TP5: three web servers, two reverse proxies, one virtual address"
domain: tp5.b2
networks:
  lan: 10.5.1.0/24
hosts:
  app_nulle.tp5.b2: 10.5.1.110

machines:
  web1:
    about: web server
    addresses: {lan: 10.5.1.11}
    services: &web-services
      web: {run: 'exec aplomb demo-server "$(hostname)" 0.0.0.0:80', ready: 80}
  web2:
    about: web server
    addresses: {lan: 10.5.1.12}
    services: *web-services
  web3:
    about: web server
    addresses: {lan: 10.5.1.13}
    services: *web-services
  rp1:
    about: reverse proxy, higher priority
    addresses: {lan: 10.5.1.111}
    files:
      /etc/nginx/nginx.conf: nginx.conf
      /etc/keepalived/keepalived.conf: rp1.keepalived.conf
    services: &proxy-services
      aplomb:
        only: networks
        run: >-
          mkdir -p /etc/aplomb && ln -sf /etc/nginx/nginx.conf /etc/keepalived/keepalived.conf /etc/aplomb &&
          exec aplomb daemon
        ready: "10.5.1.110:80"
      # The virtual address may be on the other machine, so also wait for this one.
      listening: {only: networks, run: "until ss -Hltn 'sport = 80' | grep -q .; do sleep 0.1; done", once: true}
      proxy: {only: loopback, run: exec aplomb proxy -f /etc/nginx/nginx.conf -p /run/nginx.pid, ready: 80}
  rp2:
    about: reverse proxy
    addresses: {lan: 10.5.1.112}
    files:
      /etc/nginx/nginx.conf: nginx.conf
      /etc/keepalived/keepalived.conf: rp2.keepalived.conf
    services: *proxy-services
  pc:
    about: your PC
    addresses: {lan: 10.5.1.1}
    publish: {8080: "10.5.1.110:80"}
  # The databases stay off until `aplomb lab start`. db1 comes last, because it forms their cluster.
  witness:
    about: the third vote of the databases
    boot: false
    addresses: {lan: 10.5.1.213}
    files: &token
      /etc/aplomb/token: {text: "a secret of this lab alone\n"}
    services: &daemon
      aplomb: {only: networks, run: exec aplomb daemon}
  db2:
    about: MariaDB, the first replica
    boot: false
    addresses: {lan: 10.5.1.212}
    files: *token
    services: *daemon
  db1:
    about: MariaDB, the first primary
    boot: false
    addresses: {lan: 10.5.1.211}
    files:
      /etc/aplomb/token: {text: "a secret of this lab alone\n"}
      /etc/lab/database.sh: ../common/database.sh
    services:
      aplomb: {only: networks, run: exec aplomb daemon}
      setup: {only: networks, run: "exec sh /etc/lab/database.sh mariadb db1,db2 witness 10.5.1.210", once: true}
