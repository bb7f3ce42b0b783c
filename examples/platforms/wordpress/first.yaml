name: blog
machines:
  node1: 192.0.2.11
  node2: 192.0.2.12
  node3: 192.0.2.13
witness: node3
entry: {address: 192.0.2.100}
applications:
  web:
    on: [node1, node2]
    php: public
    files: site
    build: 'ln -sT "$FILES" public/wp-content/uploads'
    environment:
      WORDPRESS_KEY: '{secret:wordpress-key}'
    port: 8080
    health: /wp-login.php
database: {engine: mariadb, on: [node1, node2], tune: true}
# Mount a disk on /srv/bricks and remove root-disk, or uploads can fill the database's disk.
files: {on: [node1, node2], disk: /srv/bricks, root-disk: true, mount: /srv/shared}
