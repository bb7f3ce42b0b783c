name: blog
machines:
  node1: 192.0.2.11
  node2: 192.0.2.12
  node3: 192.0.2.13
entry: {address: 192.0.2.100, tls: {acme: admin@example.org, domains: [blog.example.org]}}
applications:
  web:
    php: public
    files: site
    release: php install.php
    shared: [public/wp-content/uploads]
    environment:
      WORDPRESS_URL: 'https://blog.example.org'
      WORDPRESS_EMAIL: 'admin@example.org'
      WORDPRESS_PASSWORD: '{secret:wordpress-password}'
      WORDPRESS_KEY: '{secret:wordpress-key}'
    port: 8080
    health: /wp-login.php
database: {engine: mariadb, tune: true}
random-secrets: [wordpress-key]
alerts:
  mail: admin@example.org
  mail-server: smtp.example.org
  mail-user: admin@example.org
  mail-password: '{secret:mail-password}'
backups: {to: 's3:https://s3.example.org/blog', credentials: backup-login}
