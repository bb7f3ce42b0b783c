# TP5: three web servers with Apache and PHP, two reverse proxies with one address, and a replicated MariaDB.
# The web servers need the packages apache2, libapache2-mod-php and php-mysql, with the service apache2 disabled.
name: tp5
machines:
  rp1: 10.5.1.111
  rp2: 10.5.1.112
  web1: 10.5.1.11
  web2: 10.5.1.12
  web3: 10.5.1.13
  db1: 10.5.1.211
  db2: 10.5.1.212
entry: {address: 10.5.1.110/24, on: [rp1, rp2]}
applications:
  app-nulle:
    on: [web1, web2, web3]
    files: app
    command: apache2 -DFOREGROUND -f "$RELEASE/httpd.conf"
    user: www-data
    health: /health.php
database: {engine: mariadb, on: [db1, db2], name: app_nulle}
