# shellcheck shell=sh
# Starts the JVM. Sourced by ./aplomb and by the launcher of the packages (packaging/files/aplomb); plain sh.

# JVM options of the program. The start-up cache is valid only if it was created with the same options.
#
# A virtual thread that waits for a lock while it loads a class keeps its carrier thread (JEP 491). With one carrier per
# processor, two such threads can leave none for the virtual thread that is to get the lock next, and the process hangs.
# Carriers are created only when they are needed.
#
# By default, a cache also has machine code for the processor that created it. JDK 25 runs that code on any other processor,
# and dies with SIGILL if that lacks an instruction (JDK-8388703).
jvm_options='--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
  -XX:+UseCompactObjectHeaders -Xms16m -Dstdout.encoding=UTF-8 -Dstderr.encoding=UTF-8
  -Djdk.virtualThreadScheduler.parallelism=32 -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching
  -Dio.netty.leakDetection.level=disabled -Dio.netty.jfr.enabled=false'

# The serial collector uses the least memory, but collects old objects only when the heap is full, in one long pause. The
# proxy's connections do become old, so the proxy uses G1, which collects them concurrently (docs/reference/performance.md).
# To save pauses, G1 may grow the heap only by one region at a time rather than double it, and HeapTrimmer takes that back.
# NewSize keeps young collections rare while the heap is still small. A heap that has shrunk is half full, so with the default
# threshold of 45 % every young collection would start a concurrent cycle.
usual_collector='-XX:+UseSerialGC'
proxy_collector='-XX:+UseG1GC -XX:G1HeapRegionSize=1m -XX:MaxGCPauseMillis=5 -XX:GCTimeRatio=4 -XX:NewSize=8m
  -XX:+UnlockExperimentalVMOptions -XX:G1ExpandByPercentOfAvailable=0 -XX:MaxHeapFreeRatio=50
  -XX:InitiatingHeapOccupancyPercent=60 -XX:+ExplicitGCInvokesConcurrent'

# The proxy compiles the JDK's own methods later than usual, since most that are hot during start-up are never needed again. It
# returns the memory that the optimizing compiler has freed. A platform thread polls the sockets of the health checks, which
# saves a thread switch for each response, and unused monitors are freed once a minute rather than looked for every 250 ms.
proxy_options='-XX:CompileCommand=quiet -XX:CompileCommand=CompileThresholdScaling,j*.*,5.0 -XX:TrimNativeHeapInterval=2000
  -Djdk.pollerMode=1 -XX:+UnlockDiagnosticVMOptions -XX:AsyncDeflationInterval=0'

# The daemon is small rather than fast (docs/reference/performance.md). It does without the optimizing compiler and without
# a generated class for each kind of system call, and returns freed memory. It maps its cache at a fixed address, which leaves
# most of its pages unchanged. The store's buffers come in chunks of 128 kB rather than 4 MB. It compiles early, because
# work that runs once a second would otherwise be interpreted for a long time, at twice the cost. Its cipher is OpenSSL's.
daemon_options='-XX:TieredStopAtLevel=1 -XX:TrimNativeHeapInterval=10000 -XX:MinHeapFreeRatio=20 -XX:MaxHeapFreeRatio=40
  -XX:-ShrinkHeapInSteps -XX:NewRatio=5 -XX:CompileThresholdScaling=0.5 -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0
  -Dorg.apache.ratis.thirdparty.io.netty.allocator.maxOrder=4 -Djdk.internal.foreign.DowncallLinker.USE_SPEC=false'

# The commands that only read end before the optimizing compiler pays off. They read many kinds of records from JSON, and make many kinds of
# system calls, each only a few times. The JVM would generate hundreds of classes for those.
reading_options='-XX:TieredStopAtLevel=1 -XX:-UsePerfData -Djdk.reflect.useNativeAccessorOnly=true
  -Djdk.internal.foreign.DowncallLinker.USE_SPEC=false'

# The commands that copy releases have several requests in progress. These must fit in a survivor space, or they become old
# objects, and the heap grows with the size of the release.
copying_options='-Xms40m -Xmn24m -XX:SurvivorRatio=4'

# cache_directory JAR: prints the directory of the jar's start-up caches. JDK 25 would run the classes of a cache that was made
# from another jar, so the name has a checksum. It covers the jar's index, which is at its end and has the checksum of each entry,
# and MariaDB's driver, which is beside the jar and on its class path.
cache_directory() {
  sum=$(tail -q -c 6000000 "$1" "${1%/*}/mariadb-java-client.jar" 2>/dev/null | cksum)
  echo "${1%/*}/startup-${sum%% *}"
}

# launch NAME PROGRAM JAVA_HOME JAR ARGUMENT...: replaces this shell with java, which therefore keeps the file descriptors
# and the process ID. NAME is the name by which the launcher was called, and selects the command of a drop-in replacement.
# PROGRAM is the path of the launcher.
launch() {
  name=$1 program=$2 java_home=$3 jar=$4
  shift 4
  caches=$(cache_directory "$jar")
  case $name in
    haproxy) set -- proxy "$@" ;;
    varnishd) set -- cache "$@" ;;
    keepalived) set -- vrrp "$@" ;;
    crm_simulate) set -- simulate "$@" ;;
    pcs | crm_* | crmadmin | cibadmin | stonith_admin | attrd_updater | corosync-*) set -- "$name" "$@" ;;
  esac
  case ${APLOMB_JAVA_OPTS:-}:${1:-} in
    *+UseSerialGC* | *+UseParallelGC* | *+UseG1GC* | *+UseZGC* | *+UseShenandoahGC*) ;; # the JVM rejects two collectors
    *:proxy | *:cache) jvm_options="$jvm_options $proxy_collector" ;;
    *) jvm_options="$jvm_options $usual_collector" ;;
  esac
  # The optimizing compiler would take more than half of the processor time of `apply`. Only macOS needs it, to hash without OpenSSL.
  [ "${1:-}" != apply ] || [ -d /System/Library ] || jvm_options="$jvm_options -XX:TieredStopAtLevel=1"
  cache=$caches/proxy.aot # also suits the other commands, if they have no cache of their own
  case ${1:-} in
    proxy | cache) jvm_options="$jvm_options $proxy_options" ;;
    daemon) jvm_options="$jvm_options $daemon_options" cache=$caches/daemon.aot ;;
    vrrp | mon) ;;
    *) [ ! -f "$caches/command.aot" ] || cache=$caches/command.aot ;;
  esac
  case ${1:-} in
    plan | apply | machine | rebuild) jvm_options="$jvm_options $copying_options" ;;
  esac
  case ${1:-}:${2:-} in
    proxy:* | cache:* | daemon:* | vrrp:* | mon:*) ;;
    status:* | plan:* | doctor:* | history:* | logs:* | availability:* | timeline:* | *:status | *:list | *:show | *:history | *:explain | \
      app:releases | app:jobs | app:logs | db:top | config:diff | --version: | --help:* | help:*) jvm_options="$jvm_options $reading_options" ;;
  esac
  # These load three times as many classes. In the usual cache, those would delay every other command.
  case ${1:-} in plan | apply | machine | rebuild | doctor) [ ! -f "$caches/plan.aot" ] || cache=$caches/plan.aot ;; esac
  # `proxy -m MEGABYTES`: JVM limits can only be set at start-up. Half goes to the heap, half to direct buffers.
  if [ "${1:-}" = proxy ]; then
    before=
    for argument; do
      case $before:$argument in
        *:--) break ;;
        -m:*[!0-9]* | -m:??????????*) ;; # invalid: the program reports it
        -m:[1-9]*)
          half=$((argument < 64 ? 32 : argument / 2))
          jvm_options="$jvm_options -Xmx${half}m -XX:MaxDirectMemorySize=${half}m"
          ;;
      esac
      before=$argument
    done
  fi
  set -- "-Daplomb.name=$name" "-Daplomb.program=$program" "-Daplomb.caches=$caches" -jar "$jar" "$@"
  if [ -n "${APLOMB_JAVA_OPTS:-}" ]; then
    # shellcheck disable=SC2086 # a list of options, split at spaces
    set -- $APLOMB_JAVA_OPTS "$@"
  fi
  case ${APLOMB_JAVA_OPTS:-} in
    *-XX:AOTCache*) ;;
    # A cache of another JDK, or one that the options rule out (ZGC), is ignored silently: the start is only slower.
    # The JVM's other warnings must stay out of standard output, which scripts parse.
    *)
      [ ! -f "$cache" ] || set -- "-XX:AOTCache=$cache" "$@"
      set -- -Xlog:all=off -Xlog:all=warning,aot=off,cds=off:stderr "$@"
      ;;
  esac
  # In another locale, Java cannot open every file name. Nothing else in the program depends on the locale. On macOS,
  # which may lack this locale, file names are always in UTF-8.
  [ -d /System/Library ] || export LC_ALL=C.UTF-8
  # shellcheck disable=SC2086 # a list of options
  exec "$java_home/bin/java" $jvm_options "$@"
}
