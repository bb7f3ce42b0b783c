# shellcheck shell=sh
# Builds app/target/aplomb.jar for the launcher, and the start-up caches beside it. Sourced after launch.sh; plain sh.

# jar_is_old HOME JAR: succeeds if the jar is missing or one of its sources is newer.
jar_is_old() {
  [ -f "$2" ] || return 0
  [ -d "$1/app/src" ] || return 1 # a jar delivered without its sources
  newer=$(find "$1/pom.xml" "$1"/*/pom.xml "$1"/*/src/main "$1"/foundation/*/pom.xml "$1"/foundation/*/src/main \
    "$1"/*/core/pom.xml "$1"/*/core/src/main "$1"/*/runtime/pom.xml "$1"/*/runtime/src/main \
    -newer "$2" -type f -print 2>/dev/null | head -n 1)
  [ -n "$newer" ]
}

# check_tree HOME: fails if root is about to run the build of a tree that another user can change.
check_tree() {
  [ "$(id -u)" = 0 ] && [ "${APLOMB_TRUST_TREE:-}" != yes ] || return 0
  found=$(find "$1" ! -type l \( ! -user 0 -o -perm -002 -o -perm -020 ! -group 0 \) -print 2>/dev/null | head -n 1)
  parent=$1
  while [ -z "$found" ] && [ -n "$parent" ]; do
    parent=${parent%/*}
    # In a user namespace, root's directories have the owner that / has.
    found=$(find "$parent/" -prune \( ! -user 0 ! -user "$(stat -c %u /)" -o \
      ! -perm -1000 \( -perm -002 -o -perm -020 ! -group 0 \) \) -print)
  done
  [ -n "$found" ] || return 0
  {
    echo "aplomb: not building as root, because another user can change $found"
    echo "        Run '$1/aplomb --version' as the owner first, install a package, or set APLOMB_TRUST_TREE=yes."
  } >&2
  return 1
}

# build_jar HOME JAVA_HOME JAR [EXAMPLE]: a quick build without tests, with its progress on standard error. EXAMPLE is the
# module of the demo's application, which the same run of Maven then builds, with the Tomcat and PostgreSQL that it runs on.
build_jar() {
  target=$1/app/target
  log=$target/build.log
  check_tree "$1" || return 1
  mkdir -p "$target"
  lock "$target/build.lock" # if two launchers start at once, the second waits and then finds the jar built
  example_module=${4:-}
  [ -z "$example_module" ] || example_is_old "$1" || example_module=
  if ! jar_is_old "$1" "$3"; then
    [ -n "$example_module" ] || return 0
    run_maven "$1" "$2" "$log" 'the application of the demo' -pl "$example_module" || return 1
    touch "$1/$example_module/target/progres.war"
    finish_progress
    return
  fi
  reason='first time only'
  [ ! -f "$3" ] || reason='the sources have changed'
  # Built under a temporary name, so that another launcher never finds an incomplete jar.
  making=building-${3##*/}
  run_maven "$1" "$2" "$log" "$reason" "-Daplomb.jar=$making" -pl "app${example_module:+,$example_module}" -am || return 1
  [ -z "$example_module" ] || touch "$1/$example_module/target/progres.war"
  touch "$target/$making" # the packager sets a fixed timestamp
  mv -f "$target/$making" "$3"
  finish_progress
  # The caches only shorten later starts, so the command does not wait for them.
  (exec </dev/null >/dev/null 2>&1 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&- && train_caches "$1" "$2" "$3") &
}

# await_caches HOME JAVA_HOME JAR: creates the start-up caches, or waits for their creation, if this user may do that.
await_caches() {
  [ ! -d "$(cache_directory "$3")" ] && [ -w "${3%/*}" ] && check_tree "$1" 2>/dev/null || return 0
  printf 'aplomb: creating the start-up caches, first time only ... ' >&2
  started=$(date +%s)
  train_caches "$1" "$2" "$3"
  printf '%s s\n' "$(($(date +%s) - started))" >&2
}

# lock FILE: waits for a lock, which lasts until the shell exits.
lock() {
  command -v flock >/dev/null 2>&1 || return 0
  (umask 077 && : >>"$1") # whoever can read it can hold the lock
  exec 9>"$1"
  flock 9
}

# example_is_old HOME: succeeds if the demo's application is not built or one of its sources is newer.
example_is_old() {
  example=$1/examples/progres
  [ -d "$example/src" ] || return 1 # delivered without it
  [ -f "$example/target/progres.war" ] || return 0
  newer=$(find "$example/pom.xml" "$example/src/main" -newer "$example/target/progres.war" -type f -print | head -n 1)
  [ -n "$newer" ]
}

# run_maven HOME JAVA_HOME LOG REASON ARGUMENTS...: packages without tests or checks, and shows progress.
run_maven() {
  directory=$1 jdk=$2 log=$3 reason=$4
  shift 4
  started=$(date +%s)
  [ -t 2 ] || progress "$reason"
  (cd "$directory" && exec env JAVA_HOME="$jdk" ./mvnw -B -Pjar "$@" package) >"$log" 2>&1 </dev/null 9>&- &
  build=$!
  trap 'kill "$build" 2>/dev/null; exit 130' INT TERM HUP
  while kill -0 "$build" 2>/dev/null; do
    [ ! -t 2 ] || progress "$reason" "$(($(date +%s) - started)) s "
    sleep 1
  done
  trap - INT TERM HUP
  ! wait "$build" || return 0
  printf 'failed. From %s:\n' "$log" >&2
  { grep '^\[ERROR\]' "$log" || tail -n 20 "$log"; } | head -n 20 >&2
  return 1
}

# finish_progress: ends the line of the last run_maven with the time since its start.
finish_progress() {
  [ ! -t 2 ] || progress "$reason"
  printf '%s s\n' "$(($(date +%s) - started))" >&2
}

progress() { # REASON [TIME]
  [ ! -t 2 ] || printf '\r' >&2
  printf 'aplomb: building, %s ... %s' "$1" "${2:-}" >&2
}

# train_caches HOME JAVA_HOME JAR: creates the start-up caches (JEP 483, JEP 514) beside the jar, unless they exist, and removes
# those of earlier jars. The logs are in the directory "training". A cache that cannot be created is omitted.
train_caches() (
  export LC_ALL=C.UTF-8 # as in launch
  lock "${3%/*}/training.lock"
  caches=$(cache_directory "$3")
  [ ! -d "$caches" ] || return 0
  training=${3%/*}/training
  rm -rf "$training" "${3%/*}"/startup-* "${3%/*}"/*.aot
  mkdir -p "$training/caches"
  sh "$1/build-tools/train-daemon-cache.sh" "$2" "$3" "$training/caches" >"$training/daemon.log" 2>&1 </dev/null 9>&- &
  daemon_training=$!
  train_proxy_cache "$1" "$2" "$3"
  wait "$daemon_training" || true
  for recording in "$training"/caches/*.config; do # remains if the JVM was killed while it wrote the cache
    rm -f "$recording" "${recording%.config}"
  done
  # Another build may have replaced the jar meanwhile.
  [ "$(cache_directory "$3")" != "$caches" ] || mv "$training/caches" "$caches"
)

# train_proxy_cache HOME JAVA_HOME JAR: runs the proxy on training.cfg until it has logged the result of its own requests.
train_proxy_cache() {
  training=${3%/*}/training
  # shellcheck disable=SC2086,SC2154 # lists of options, from launch.sh
  (cd "$training" && APLOMB_EVENTS=events APLOMB_RUN=run exec "$2/bin/java" $jvm_options $proxy_collector \
    "-XX:AOTCacheOutput=$training/caches/proxy.aot" -jar "$3" \
    proxy -W -S unix@master -f "$1/build-tools/training.cfg" -p pid) >"$training/log" 2>&1 </dev/null 9>&- &
  run=$!
  seconds=0
  while kill -0 "$run" 2>/dev/null && [ "$seconds" -lt 120 ]; do # allows for a busy machine
    # USR1, not TERM: a graceful stop gives the JVM time to write the cache.
    if [ -s "$training/pid" ] && grep -q 'check for server client/' "$training/log"; then
      kill -USR1 "$run" 2>/dev/null || true
      rm -f "$training/pid"
    fi
    sleep 1
    seconds=$((seconds + 1))
  done
  kill -KILL "$run" 2>/dev/null || true
  wait "$run" 2>/dev/null || true
}
