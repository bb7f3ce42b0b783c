# train-daemon-cache.sh FILE: creates a start-up cache for APLOMB_DAEMON_CACHE, from a daemon that forms a cluster of one
# node and starts a resource. FILE must be an absolute path. Requires root, for a network namespace and a PID namespace.
set -eu
rm -f "$1"
state=$(mktemp -d)
trap 'rm -rf "$state"' EXIT
export APLOMB_STATE="$state/state" APLOMB_EVENTS=off APLOMB_RUN=off APLOMB_TRUST_TREE=yes
# shellcheck disable=SC2016 # expanded by the inner shell
timeout -s KILL 180 unshare --net --pid --mount-proc --kill-child sh -euc '
  ip link set lo up
  APLOMB_JAVA_OPTS="-XX:AOTCacheOutput=$2" APLOMB_DAEMON_CACHE= "$1" daemon &
  daemon=$!
  "$1" cluster init training addr=127.0.0.1
  "$1" resource create sleeper aplomb:Process command="/bin/sleep 600" --wait=60
  "$1" status
  kill "$daemon"
  wait "$daemon" || true # the JVM writes the cache when it exits
  test -s "$2"
' sh "${0%/*}/../aplomb" "$1" >"$state/log" 2>&1 </dev/null || {
  tail -n 20 "$state/log" >&2
  rm -f "$1"
  exit 1
}
