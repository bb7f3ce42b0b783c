#!/bin/sh
# run-tests.sh MAVEN ARGUMENT...: runs Maven for a goal that includes the tests, and prints a summary; mvnw calls it.
# Maven prints only errors, and goes on after a failed test, so that the dependent modules are tested too. The exit code
# is 0 only if Maven has succeeded, a test has run, and neither Surefire's reports nor the test kit have recorded a failure.
set -eu
root=$(cd "$(dirname "$0")/.." && pwd)
maven=$1
shift
mkdir -p "$root/target"
failures=$(mktemp "$root/target/failures.XXXXXX")
temporary=
trap 'rm -rf "$failures" ${temporary:+"$temporary"}' EXIT
trap 'exit 130' INT TERM HUP

# allows_programs DIRECTORY: succeeds if it is writable and not mounted with noexec.
allows_programs() {
  probe=$(mktemp "$1/aplomb.XXXXXX" 2>/dev/null) || return 1
  chmod u+x "$probe" && [ -x "$probe" ] && allowed=0 || allowed=1
  rm -f "$probe"
  return "$allowed"
}

# The tests run scripts and load Netty's native library from their temporary directory.
if ! allows_programs /tmp; then
  if allows_programs /var/tmp; then parent=/var/tmp
  elif allows_programs "$HOME"; then parent=$HOME
  else
    echo "mvnw: the tests need a writable directory that is not mounted with noexec: /tmp, /var/tmp or $HOME." >&2
    exit 1
  fi
  temporary=$(mktemp -d "$parent/aplomb.XXXXXX")
  chmod 755 "$temporary" # some tests change the user
  echo "mvnw: /tmp cannot hold programs, so the tests use $temporary"
  set -- "-Dtest.tmpdir=$temporary" "$@"
fi

began=$(date +%s)
# Surefire copies this property into each report, which distinguishes them from those of earlier and concurrent runs.
run=$began-$$
echo "mvnw: building and testing; each module prints a line when its tests end (-X shows Maven's log)"
"$maven" --quiet --fail-at-end -Dmaven.test.failure.ignore "-Daplomb.testRun=$run" "-Daplomb.failureFile=$failures" "$@" &&
  status=0 || status=$?
cd "$root"
find . -maxdepth 5 -path '*/target/surefire-reports/TEST-*.xml' -exec cat {} + |
  LC_ALL=C awk -v run="$run" -v maven_status="$status" -v recorded_failures="$(wc -l <"$failures")" \
    -v seconds=$(($(date +%s) - began)) -f build-tools/test-summary.awk
