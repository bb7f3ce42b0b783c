# shellcheck shell=sh
# train-daemon-cache.sh JAVA_HOME JAR DIRECTORY: creates the start-up caches of the daemon, its watchdog and the commands in a
# directory, from a daemon that forms a cluster, and starts a resource and a load balancer. The cluster has a second node
# where the kernel has veth devices. The paths must be absolute. Requires network and PID namespaces.
set -eu
PATH=$PATH:/usr/sbin:/sbin # for ip
state=$(mktemp -d)
trap 'rm -rf "$state"' EXIT
trap 'exit 130' INT TERM HUP
export APLOMB_STATE="$state/state" APLOMB_EVENTS="$state/events" APLOMB_RUN="$state/run" APLOMB_NODE=first APLOMB_TOKEN=training
mkdir "$state/etc" "$state/etc-2"
cat >"$state/etc/haproxy.cfg" <<END
defaults
    mode http
    timeout connect 1s
    timeout client 1m
    timeout server 1m
cache pages
    total-max-size 1
listen web
    bind :8080
    http-request cache-use pages unless { req.hdr(cookie) -m found }
    option httpchk
    server one 127.0.0.1:8081 check
END
mkdir "$state/web"
echo training >"$state/web/index.html"
cat >"$state/platform.yaml" <<END
name: training
machines: {first: 192.0.2.1, second: 192.0.2.2, third: 192.0.2.3}
entry: {address: 192.0.2.100, tls: none}
applications:
  web: {files: web, build: make, release: make migrate, command: make serve, workers: {mail: {command: make mail}}}
database: {engine: postgresql}
valkey: {}
files: {disk: /srv, mount: /srv/documents}
backups: {to: /mnt/backups}
alerts: none
END
# shellcheck disable=SC2046 # an option or nothing
timeout --foreground -s KILL 180 unshare $([ "$(id -u)" = 0 ] || echo --map-root-user) --net --pid --mount-proc --kill-child sh -euc '
  . "$1/launch.sh"
  tools=$1 jdk=$2 jar=$3 output=$4 etc=$5
  aplomb() { launch aplomb "$tools/../aplomb" "$jdk" "$jar" "$@"; }
  ip link set lo up
  cd "$output" # this shell is process 1, and APLOMB_JAVA_OPTS cannot hold a path with a space
  APLOMB_JAVA_OPTS="-XX:AOTCacheOutput=/proc/1/cwd/daemon.aot -Daplomb.training=/proc/1/cwd" aplomb daemon --config-dir "$etc" &
  daemon=$!
  await() { until [ -S "$2/admin.sock" ]; do kill -0 "$1"; sleep 0.2; done; } # bounded by the timeout
  nodes="first addr=127.0.0.1"
  if ip link add first type veth peer name second; then
    APLOMB_STATE=$APLOMB_STATE-2 APLOMB_NODE=second APLOMB_RUN=off APLOMB_EVENTS=off unshare --net sh -c \
      ". \"\$0\"; launch \"\$@\"" "$tools/launch.sh" aplomb "$tools/../aplomb" "$jdk" "$jar" daemon --config-dir "$etc-2" &
    await $! "$APLOMB_STATE-2"
    ip link set second netns $!
    ip address add 192.0.2.1/24 dev first
    ip link set first up
    nsenter --target $! --net sh -ec "ip link set lo up; ip address add 192.0.2.2/24 dev second; ip link set second up"
    nodes="first addr=192.0.2.1 second addr=192.0.2.2"
  fi
  await "$daemon" "$APLOMB_STATE"
  (aplomb cluster setup training $nodes --start --wait=60)
  (aplomb resource create sleeper aplomb:Process command="/bin/sleep 600" --wait=60)
  echo training | aplomb secret set password
  (aplomb config list)
  (aplomb status --full) || [ $? -lt 3 ]
  (aplomb status --json) || [ $? -lt 3 ]
  train() (
    cd "$etc/.." && cache=$output/$1.aot && shift
    exec "$jdk/bin/java" $jvm_options $usual_collector "-XX:AOTCacheOutput=$cache" -cp "$jar" io.aplomb.app.CommandTraining "$@"
  )
  train plan "plan --offline" plan &
  train command status "status --json" "pcs status" "db status" "config list" --help
  wait $!
  kill "$daemon"
  wait "$daemon" || true # the JVM writes the cache when it exits
  test -s "$output/daemon.aot"
' sh "$(cd "${0%/*}" && pwd)" "$1" "$2" "$3" "$state/etc"
