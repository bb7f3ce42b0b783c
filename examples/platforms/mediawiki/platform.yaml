# MediaWiki. node1 and node2 need the packages mediawiki, php-fpm, php-mysql, php-redis and php-gd.
name: wiki
machines: {node1: 192.0.2.11, node2: 192.0.2.12, node3: 192.0.2.13}
witness: node3
entry: {address: 192.0.2.100}
applications:
  wiki:
    on: [node1, node2]
    files: site
    build: sh build.sh
    shared: public/images
    release: sh release.sh
    php: public
    health: {path: /wiki/Main_Page, interval: 5s}
    deny: [/images/deleted, /images/temp]
    workers:
      jobs: php /usr/share/mediawiki/maintenance/runJobs.php --wait
    environment:
      MW_CONFIG_FILE: ${RELEASE}/LocalSettings.php
      WIKI_KEY: "{secret:wiki-key}"
      WIKI_ADMIN_PASSWORD: "{secret:wiki-admin}"
database: {engine: mariadb, on: [node1, node2]}
valkey: {on: [node1, node2]}
files: {on: [node1, node2], disk: /srv/bricks, mount: /srv/shared}
backups: {to: /mnt/backups}
