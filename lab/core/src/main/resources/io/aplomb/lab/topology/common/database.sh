# shellcheck shell=sh
# Forms a cluster and a replica set at the first boot, from the member that boots last; later boots skip this.
#   database.sh ENGINE NODE,NODE...            this machine joins as well, and gets the routes for its balancer
#   database.sh ENGINE NODE,NODE WITNESS IP    with a witness, and an address that follows the primary
set -eu
engine=$1 nodes=$2 witness=${3:-} address=${4:-}
formed=/var/lib/database-formed
[ ! -e "$formed" ] || exit 0

impossible() {
  echo "no database: $1" >&2
  exit 1
}
case $engine in
  postgresql) package=postgresql account=postgres ;;
  mariadb) package=mariadb-server account=mysql ;;
esac
id "$account" >/dev/null 2>&1 || impossible "install the package $package on this computer"
setpriv --reuid="$account" true 2>/dev/null || impossible "start the lab as root, so that the servers can run as $account"

# The daemons have only just started, so retry.
again() {
  tries=0
  until "$@"; do
    tries=$((tries + 1))
    [ "$tries" -lt 100 ] || { echo "gave up after $tries tries: $*" >&2; exit 1; }
    sleep 0.2
  done
}
with_addresses() {
  for name; do getent ahostsv4 "$name" | { read -r found _ && echo "$name addr=$found"; }; done
}
members=$(echo "$nodes" | tr , ' ')
[ -n "$witness" ] || members="$members $(hostname)"

again test -S /var/lib/aplomb/cluster/admin.sock
# shellcheck disable=SC2046,SC2086 # lists of words
again aplomb cluster setup databases $(with_addresses $members) --start --enable
# shellcheck disable=SC2046 # a list of words
[ -z "$witness" ] || again aplomb quorum witness add $(with_addresses "$witness")
again aplomb property set stonith-enabled=false
# A new cluster keeps secrets and databases once every node has been online.
again sh -c 'printf app | aplomb secret set app'
aplomb db create app --engine "$engine" --machines "$nodes" --data-directory /srv/database/data --database app --password-secret app
if [ -n "$address" ]; then
  aplomb resource create app-address aplomb:IPaddr2 "ip=$address" cidr_netmask=24 --disabled
  aplomb constraint colocation add app-address with promoted app-clone
  aplomb resource enable app-address --wait
fi
touch "$formed"
