#!/bin/sh
# Prints which test classes had skipped tests in the last build, grouped by reason. SkipRecorder, in the test kit, writes
# one file per module.
set -eu
cd "$(dirname "$0")/.."
lines=$(cat target/skipped-tests/*.tsv 2>/dev/null | sort -u)
if [ -z "$lines" ]; then
  echo 'No test was skipped.'
  exit 0
fi
echo 'Skipped tests, by reason:'
printf '%s\n' "$lines" | cut -f 1 | uniq | while IFS= read -r reason; do
  printf '\n  %s\n' "$reason"
  printf '%s\n' "$lines" | REASON=$reason awk -F '\t' '$1 == ENVIRON["REASON"] { printf "%s ", $2 } END { print "" }' |
    fold -s -w 110 | sed 's/^/      /; s/ *$//'
done
