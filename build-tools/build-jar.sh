# Builds app/target/aplomb.jar for the launcher, and the start-up cache beside it. Sourced by ./aplomb; plain sh.

# How the program is run; the cache is trained with the same options, or it would not fit. The JDK's own methods (java.*,
# jdk.*) are compiled later than usual: most that are hot during a start are never needed again, and those of the data path
# are compiled with their callers.
jvm_options='--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
  -XX:+UseCompactObjectHeaders -Xms16m -Dstdout.encoding=UTF-8 -Dstderr.encoding=UTF-8
  -XX:CompileCommand=quiet -XX:CompileCommand=CompileThresholdScaling,j*.*,5.0
  -Dio.netty.leakDetection.level=disabled -Dio.netty.jfr.enabled=false'

# The serial collector holds least, but lets what has grown old lie until the heap is at its limit, and then stops all to
# clear it. The proxy's connections do grow old; G1 clears them beside the traffic (docs/reference/performance.md).
usual_collector='-XX:+UseSerialGC'
proxy_collector='-XX:+UseG1GC -XX:G1HeapRegionSize=1m -XX:MaxGCPauseMillis=5 -XX:GCTimeRatio=4'

# jar_is_old HOME JAR: the jar is missing, or a source that makes it is newer. Reads names and times only.
jar_is_old() {
  [ -f "$2" ] || return 0
  [ -d "$1/app/src" ] || return 1 # a jar delivered without its sources
  newer=$(find "$1/pom.xml" "$1"/*/pom.xml "$1"/*/src/main "$1"/foundation/*/pom.xml "$1"/foundation/*/src/main \
    "$1"/*/core/pom.xml "$1"/*/core/src/main "$1"/*/runtime/pom.xml "$1"/*/runtime/src/main \
    -newer "$2" -type f -print 2>/dev/null | head -n 1)
  [ -n "$newer" ]
}

# build_jar HOME JAVA_HOME JAR: a quick build without tests, with its progress on standard error.
build_jar() {
  target=$1/app/target
  log=$target/build.log
  mkdir -p "$target"
  if command -v flock >/dev/null 2>&1; then
    # Two launchers at once: the second waits, and finds the jar made.
    exec 9>"$target/build.lock"
    flock 9
    jar_is_old "$1" "$3" || return 0
  fi
  reason='first time only'
  [ ! -f "$3" ] || reason='the sources have changed'
  # Under another name until it is whole: a launcher that starts meanwhile must not find half a jar.
  making=building-${3##*/}
  run_maven "$1" "$2" "$log" "$reason" "-Daplomb.jar=$making" -pl app -am || return 1
  touch "$target/$making" # made from the sources as they are now, whatever time the packager gave it
  mv -f "$target/$making" "$3"
  train_cache "$2" "$3" 9>&-
  [ ! -t 2 ] || progress "$reason"
  printf '%s s\n' "$(($(date +%s) - started))" >&2
}

# example_is_old HOME: the application of the demo is not built, or one of its sources is newer.
example_is_old() {
  example=$1/examples/progres
  [ -d "$example/src" ] || return 1 # delivered without it
  [ -f "$example/target/progres.war" ] || return 0
  newer=$(find "$example/pom.xml" "$example/src/main" -newer "$example/target/progres.war" -type f -print | head -n 1)
  [ -n "$newer" ]
}

# build_example HOME JAVA_HOME: the application of the demo, with the Tomcat and the PostgreSQL that it runs on.
build_example() {
  mkdir -p "$1/examples/progres/target"
  reason='the application of the demo'
  run_maven "$1" "$2" "$1/examples/progres/target/build.log" "$reason" -pl examples/progres || return 1
  touch "$1/examples/progres/target/progres.war"
  [ ! -t 2 ] || progress "$reason"
  printf '%s s\n' "$(($(date +%s) - started))" >&2
}

# run_maven HOME JAVA_HOME LOG REASON WORDS...: packages without tests or checks, and tells how it goes on.
run_maven() {
  folder=$1 jdk=$2 log=$3 reason=$4
  shift 4
  started=$(date +%s)
  [ -t 2 ] || progress "$reason"
  (cd "$folder" && exec env JAVA_HOME="$jdk" ./mvnw -B -Pjar "$@" package) >"$log" 2>&1 </dev/null 9>&- &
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

progress() { # REASON [TIME]
  [ ! -t 2 ] || printf '\r' >&2
  printf 'aplomb: building, %s ... %s' "$1" "${2:-}" >&2
}

# train_cache JAVA_HOME JAR: a short run writes down the classes that a start and the first requests need (JEP 483,
# JEP 514) into a cache beside the jar. It serves training.cfg until that has told the result of its own requests.
train_cache() {
  folder=${2%/*}
  training=$folder/training
  rm -rf "$training" "${2%.jar}.aot"
  mkdir -p "$training"
  # shellcheck disable=SC2086 # a list of options
  (cd "$training" && APLOMB_EVENTS=events APLOMB_RUN=run exec "$1/bin/java" $jvm_options $proxy_collector \
    "-XX:AOTCacheOutput=${2%.jar}.aot" -jar "$2" \
    proxy -W -S unix@master -f "$folder/../../build-tools/training.cfg" -p pid) >"$training/log" 2>&1 </dev/null &
  run=$!
  seconds=0
  while kill -0 "$run" 2>/dev/null && [ "$seconds" -lt 120 ]; do # a busy computer
    # USR1, not TERM: an orderly end leaves the Java machine the time to write its cache.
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
