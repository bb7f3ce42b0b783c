# Forms the cluster at the first boot, from the machine that boots last; later boots skip this.
set -eu
formed=/var/lib/progres-formed
[ ! -e "$formed" ] || exit 0

program=$(readlink -f "$(command -v aplomb)")
example=${program%/*}/examples/progres
if [ ! -d "$example/target/progres" ]; then
  echo "the application is not built: ./mvnw -Pjar -pl examples/progres package" >&2
  exit 1
fi

# The daemons have only just started, so retry.
again() {
  tries=0
  until "$@"; do
    tries=$((tries + 1))
    [ "$tries" -lt 100 ] || { echo "gave up after $tries tries: $*" >&2; exit 1; }
    sleep 0.2
  done
}
again test -S /var/lib/aplomb/cluster/admin.sock
again aplomb cluster setup progres tomcat1 addr=192.168.112.177 tomcat2 addr=192.168.112.174 --start --enable
again aplomb quorum witness add witness addr=192.168.112.190
sed "s|@EXAMPLE@|$example|g" /etc/progres/cluster.xml >/run/cluster.xml
again aplomb config apply /run/cluster.xml
# A new cluster keeps secrets and databases once every node has been online.
again sh -c 'printf progres | aplomb secret set progres'
aplomb db setup database --engine postgresql --nodes tomcat1,tomcat2 --database progres --password-secret progres \
  --program-directory /run/postgresql-programs/bin --data-directory /srv/database/data
aplomb resource create database-address aplomb:IPaddr2 ip=192.168.112.175 cidr_netmask=24 --disabled
aplomb constraint colocation add database-address with promoted database-clone
aplomb resource enable database-address
touch "$formed"
