# PROGRES as the thesis draws it: two balancers with a cache, two machines with several Tomcats, two GlusterFS servers,
# two Galera servers with an arbitrator, and the CERIST site. The witness runs the arbiters of Galera and GlusterFS.
# Build the application first: ./mvnw -Pjar -pl examples/progres package
name: progres
machines:
  haproxy1: 192.168.112.176
  haproxy2: 192.168.112.178
  tomcat1: 192.168.112.177
  tomcat2: 192.168.112.174
  glusterfs1: 192.168.112.185
  glusterfs2: 192.168.112.186
  percona1: 192.168.112.175
  percona2: 192.168.112.179
  arbiter: 192.168.112.190
witness: arbiter
entry: {address: 192.168.112.180, on: [haproxy1, haproxy2], cache: true}
applications:
  master:
    on: [tomcat1, tomcat2]
    tomcat: {war: ../../progres/target/progres.war, home: ../../progres/target/platform/tomcat, instances: 2, alive: /master/alive}
    port: 8081
    path: /master
    health: /master/health
  doctorat:
    on: [tomcat1, tomcat2]
    tomcat: {war: ../../progres/target/progres.war, home: ../../progres/target/platform/tomcat, alive: /doctorat/alive}
    port: 8091
    path: /doctorat
    health: /doctorat/health
database: {engine: galera, on: [percona1, percona2]}
files: {on: [glusterfs1, glusterfs2], disk: /bricks/brick1, mount: /srv/documents}
backups: {to: "sftp:backup@198.51.100.13:/backups", credentials: backup-ssh, every: 6h}
alerts:
  mail: ops@example.org
  mail-server: smtp.example.org
  mail-user: alerts@example.org
  mail-password: "{secret:mail-password}"
recovery-site:
  name: cerist
  machines: {dr-app: 198.51.100.11, dr-bdd: 198.51.100.12, dr-nfs: 198.51.100.13}
  address: 198.51.100.100
  applications: dr-app
  database: dr-bdd
  files: [dr-nfs, dr-bdd, dr-app]
