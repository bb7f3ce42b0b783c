# The parts of examples/platforms/progres/platform.yaml, on six machines.
name: progres
machines: {srv1: 192.168.112.176, srv2: 192.168.112.178, arbiter: 192.168.112.190}
witness: arbiter
entry: {address: 192.168.112.180, cache: true}
applications:
  master:
    on: [srv1, srv2]
    tomcat: {war: ../../progres/target/progres.war, home: ../../progres/target/platform/tomcat, alive: /master/alive}
    path: /master
    health: /master/health
database: {engine: galera, on: [srv1, srv2]}
files: {on: [srv1, srv2], disk: /bricks/brick1, mount: /srv/documents}
recovery-site:
  name: cerist
  machines: {dr-app: 198.51.100.11, dr-bdd: 198.51.100.12, dr-nfs: 198.51.100.13}
  address: 198.51.100.100
  applications: dr-app
  database: dr-bdd
  files: [dr-nfs, dr-bdd, dr-app]
