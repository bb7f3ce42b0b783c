# train-daemon-cache.sh FILE: creates a start-up cache for APLOMB_DAEMON_CACHE, from a daemon that forms a cluster of one
# node, and starts a resource and a load balancer. FILE must be an absolute path. Requires network and PID namespaces.
set -eu
rm -f "$1"
state=$(mktemp -d)
partial=$1.$$
trap 'rm -rf "$state" "$partial" "$partial.config"' EXIT
trap 'exit 130' INT TERM HUP
export APLOMB_STATE="$state/state" APLOMB_EVENTS="$state/events" APLOMB_RUN="$state/run" APLOMB_TRUST_TREE=yes
mkdir "$state/etc"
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
# shellcheck disable=SC2016 # expanded by the inner shell
timeout --foreground -s KILL 180 unshare $([ "$(id -u)" = 0 ] || echo --map-root-user) --net --pid --mount-proc --kill-child sh -euc '
  ip link set lo up
  APLOMB_JAVA_OPTS="-XX:AOTCacheOutput=$2" APLOMB_DAEMON_CACHE= "$1" daemon --config-dir "$3/etc" &
  daemon=$!
  "$1" cluster init training addr=127.0.0.1
  "$1" resource create sleeper aplomb:Process command="/bin/sleep 600" --wait=60
  echo training | "$1" secret set password
  "$1" config list
  "$1" status
  "$1" status --json
  kill "$daemon"
  wait "$daemon" || true # the JVM writes the cache when it exits
  test -s "$2"
' sh "${0%/*}/../aplomb" "$partial" "$state" >"$state/log" 2>&1 </dev/null || {
  tail -n 20 "$state/log" >&2
  exit 1
}
mv "$partial" "$1"
