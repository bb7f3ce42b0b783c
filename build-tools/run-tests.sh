#!/bin/sh
# run-tests.sh MAVEN ARGUMENT...: runs Maven for a goal that includes the tests, and prints a summary; mvnw calls it.
# Maven prints only errors, and goes on after a failed test, so that the dependent modules are tested too. The exit code
# is 0 only if Maven has succeeded, Surefire's reports of this run have a test, and none of them has a failure.
set -eu
root=$(cd "$(dirname "$0")/.." && pwd)
maven=$1
shift
began=$(date +%s)
# Surefire copies this property into each report, which distinguishes them from those of earlier and concurrent runs.
run=$began-$$
echo "mvnw: building and testing; each module prints a line when its tests end (-X shows Maven's log)"
"$maven" --quiet --fail-at-end -Dmaven.test.failure.ignore "-Daplomb.testRun=$run" "$@" && status=0 || status=$?
cd "$root"
find . -maxdepth 5 -path '*/target/surefire-reports/TEST-*.xml' -exec cat {} + |
  LC_ALL=C awk -v run="$run" -v maven_status="$status" -v seconds=$(($(date +%s) - began)) -f build-tools/test-summary.awk
