# Summarizes Surefire's XML reports of one run, for run-tests.sh, which sets run, maven_status, recorded_failures and seconds.
# Exits with 1 unless the run has passed.

BEGIN {
  # Classes overlap, so a class takes several times as long as it would alone.
  SLOW_SECONDS = 30
  SLOWEST_CLASSES = 20
}

function attribute(name) {
  return match($0, " " name "=\"[^\"]*\"") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 4) : ""
}

# Prints the classes that took longest, as far as they took at least minimum seconds.
function print_slowest(title, minimum,    printed, class, slowest) {
  for (printed = 0; printed < SLOWEST_CLASSES; printed++) {
    slowest = ""
    for (class in time) if (slowest == "" || time[class] > time[slowest]) slowest = class
    if (slowest == "" || time[slowest] < minimum) return
    if (printed == 0) print "\n" title
    printf "%7.0f s  %s\n", time[slowest], slowest
    delete time[slowest]
  }
}

/<testsuite / {
  in_run = 0
  class = attribute("name")
  sub(/.*\./, "", class)
  class_time = attribute("time") + 0
  class_failed = attribute("failures") + attribute("errors")
}
/^ *<property name="aplomb.full" / { class_is_full = attribute("value") == "true" }
/^ *<property name="aplomb.testRun" / && attribute("value") == run {
  in_run = 1
  failed += class_failed
}
!in_run { next }
/^ *<testcase / {
  tests++
  test = attribute("name")
  time[class] = class_time
  is_full = class_is_full
}
/^    <(failure|error)[ >]/ { failures = failures "  " class " " test "\n" }
/^    <skipped/ {
  skipped++
  # A condition's reason follows JUnit's description of it, and that of an aborted test follows the exception's name.
  reason = /<!\[CDATA\[/ ? $0 : attribute("message")
  sub(/^.*(==&gt; |TestAbortedException: )(Assumption failed: )?/, "", reason)
  skipped_for[reason]++
}

END {
  if (failed < recorded_failures + 0) failed = recorded_failures + 0
  if (is_full) print_slowest("The slowest classes, which overlap:", 10)
  else print_slowest("Too slow for the quick tier, unless this machine is busy (see @SlowTest in CONTRIBUTING.md):", SLOW_SECONDS)
  if (skipped) print "\nSkipped tests, by reason:"
  for (reason in skipped_for) printf "%7d  %s\n", skipped_for[reason], reason
  if (failed) printf "\nFailed tests; \"./mvnw test -Dtest=CLASS\" repeats a class:\n%s", failures
  printf "\n%d passed, %d failed, %d skipped\n", tests - failed - skipped, failed, skipped
  problem = maven_status ? "Maven has failed; its errors are above" : failed ? "tests have failed" : tests ? "" : "no test has run"
  printf "%s in %d min %d s%s\n", problem ? "BUILD FAILURE" : "BUILD SUCCESS", seconds / 60, seconds % 60, problem ? ": " problem : ""
  exit (problem != "")
}
