# shellcheck shell=sh
# Sets one site up at the first boot, from its machine that boots last; later boots skip this: site.sh mesrs|cerist.
set -eu
formed=/var/lib/site-formed
[ ! -e "$formed" ] || exit 0

impossible() {
  echo "no site: $1" >&2
  exit 1
}
program=$(readlink -f "$(command -v aplomb)")
example=${program%/*}/examples/progres/target
[ -d "$example/progres" ] || impossible "build the application: ./mvnw -Pjar -pl examples/progres package"
setpriv --reuid=postgres true 2>/dev/null || impossible "install the package postgresql on this computer, and start the lab as root"
[ -x /usr/sbin/glusterd ] || impossible "install the package glusterfs-server on this computer"

# The daemons have only just started, so retry.
again() {
  tries=0
  until "$@"; do
    tries=$((tries + 1))
    [ "$tries" -lt 100 ] || { echo "gave up after $tries tries: $*" >&2; exit 1; }
    sleep 0.2
  done
}
# cluster NAME NODE addr=ADDRESS...
cluster() {
  again test -S /var/lib/aplomb/cluster/admin.sock
  again aplomb cluster setup "$@" --start --enable
  again aplomb property set stonith-enabled=false
  # A new cluster keeps secrets once every node has been online.
  again sh -c 'printf progres | aplomb secret set progres'
}
# tomcat NAME PORT DATABASE DOCUMENTS: a disabled Tomcat on this machine
tomcat() {
  aplomb resource create "$1" aplomb:Tomcat "home=$example/platform/tomcat" "war=$example/progres" "port=$2" health=/alive \
    "java_opts=-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx128m -Dorg.apache.tomcat.util.modeler.disable=true -Dprogres.documents=$4" \
    "environment=PROGRES_DATABASE=jdbc:postgresql://$3/progres?user=progres&password=progres&targetServerType=primary" --disabled
  aplomb constraint location "$1" rule resource-discovery=never score=-INFINITY '#uname' ne "$(hostname)"
}
# entry ADDRESS [OPTION=VALUE...]
entry() {
  printf YSBrZXkgb2YgdGhpcyBsYWIgYWxvbmU= | aplomb secret set dns
  address=$1
  shift
  aplomb site set "entry-address=$address" dns-name=progres.example dns-server=203.0.113.53 dns-ttl=1 dns-key=update dns-secret=dns "$@"
}

case $1 in
  mesrs)
    cluster mesrs app1 addr=192.0.2.11 bdd1 addr=192.0.2.12 bdd2 addr=192.0.2.13
    aplomb db create progres --engine postgresql --machines bdd1,bdd2 --database progres --password-secret progres --data-directory /srv/database/data
    mkdir -p /srv/documents
    tomcat portal 8080 bdd1,bdd2 /srv/documents
    aplomb resource enable portal
    touch "$SHARED_DISK/mesrs-formed"
    # The other site links itself to this one, in the meantime.
    (
      until [ -e "$SHARED_DISK/linked" ]; do sleep 0.5; done
      again aplomb site add database progres
      aplomb site add directory documents app1:/srv/documents
      aplomb site add resource portal
      entry 192.0.2.11
      touch "$SHARED_DISK/offered"
    ) &
    ;;
  cerist)
    cluster cerist dr-app addr=198.51.100.11 dr-bdd addr=198.51.100.12 dr-nfs addr=198.51.100.13
    aplomb volume create files --machines dr-nfs,dr-bdd,dr-app --disk /srv --confirm root-disk --mount /srv/documents --on dr-app
    again test -e "$SHARED_DISK/mesrs-formed"
    aplomb site link 192.0.2.11
    touch "$SHARED_DISK/linked"
    tomcat portal 8080 dr-bdd /srv/documents
    tomcat drill 8090 dr-bdd:15432 /srv/documents.aplomb-drill
    again test -e "$SHARED_DISK/offered"
    aplomb site add database progres --machines dr-bdd --data-directory /srv/database/data
    aplomb site add directory documents dr-app:/srv/documents
    aplomb constraint order start files-clone 'then' documents-clone
    aplomb site add resource portal
    aplomb resource enable portal
    entry 198.51.100.11 drill-resource=drill 'drill-check=curl -s --fail-with-body http://dr-app:8090/health/documents'
    ;;
esac
touch "$formed"
