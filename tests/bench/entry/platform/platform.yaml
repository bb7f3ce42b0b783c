name: bench
machines: {node1: 192.0.2.11}
entry: {address: 192.0.2.100, tls: none}
applications:
  web: {host: web.example.org, files: web, command: /usr/sbin/nginx -e stderr -p . -c nginx.conf, port: 8080}
  site: {host: site.example.org, files: site, php: .}
database: {engine: postgresql}
alerts: none
backups: none
