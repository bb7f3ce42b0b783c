name: uploads
machines: {node1: 192.0.2.11, node2: 192.0.2.12, node3: 192.0.2.13}
witness: node3
entry: {address: 192.0.2.100}
database: {engine: ENGINE, on: [node1, node2]}
applications:
  strapi:
    on: [node1, node2]
    files: strapi
    dependencies:
      # The lab's disk is small.
      run: npm ci && find node_modules -type f -regex '.*[.]\(map\|d[.]ts\|md\)' -delete
      inputs: [package.json, package-lock.json]
      keep: node_modules
    command: npm start
    shared: public/uploads
    health: /_health
    start-timeout: 300
    environment: {NODE_ENV: production, KEY: "{secret:key}"}
  dokuwiki:
    on: [node1, node2]
    files: dokuwiki
    php: .
    shared: [conf, data]
    # /doku.php examines hundreds of shared files, which can take longer than a check may on a busy computer.
    health: /VERSION
  wordpress:
    on: [node1, node2]
    files: wordpress
    build: cp -RLn /usr/share/wordpress/. public
    release: php install.php
    php: public
    shared: public/wp-content/uploads
    health: /wp-login.php
    environment:
      WORDPRESS_URL: http://192.0.2.100
      WORDPRESS_EMAIL: ada@example.org
      WORDPRESS_PASSWORD: Lovelace-1815
      WORDPRESS_KEY: "{secret:key}"
