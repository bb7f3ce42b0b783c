# shellcheck shell=sh
# Runs the primary server of the zone "example", which accepts updates that are signed with the key "update".
set -eu
PATH=$PATH:/usr/sbin
command -v knotd >/dev/null || { echo "no name server: install the packages knot and bind9-dnsutils on this computer" >&2; exit 1; }
directory=/var/lib/name-server
mkdir -p "$directory"
[ -e "$directory/example.zone" ] || cat >"$directory/example.zone" <<END
example. 60 SOA ns.example. admin.example. 1 60 60 600 60
example. 60 NS ns.example.
ns.example. 60 A 203.0.113.53
progres.example. 1 A 192.0.2.11
END
cat >"$directory/knot.conf" <<END
server:
  rundir: /run
  listen: 0.0.0.0@53
  udp-workers: 1
  tcp-workers: 1
database:
  storage: $directory
key:
  - id: update
    algorithm: hmac-sha256
    secret: YSBrZXkgb2YgdGhpcyBsYWIgYWxvbmU=
acl:
  - id: update
    key: update
    action: update
zone:
  - domain: example
    storage: $directory
    acl: update
END
exec knotd -c "$directory/knot.conf"
