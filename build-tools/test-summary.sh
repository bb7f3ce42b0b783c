#!/bin/sh
# Prints the duration of the last tests of each module, the slowest classes, and the classes with skipped tests, grouped by
# reason. TimeRecorder and SkipRecorder, in the test kit, write one file per module.
set -eu
cd "$(dirname "$0")/.."
set -- target/test-times/*.tsv
if [ -f "$1" ]; then
  echo 'seconds  tests  module'
  awk -F '\t' '$1 == "module" { name = FILENAME; gsub(/.*\/(aplomb-)?|\.tsv$/, "", name); printf "%7.0f %6d  %s\n", $2 / 1000, $3, name }' "$@" |
    sort -rn | awk '{ print; tests += $2 } END { printf "%14d  in all\n", tests }'
  printf '\nseconds  class (the 30 slowest; classes overlap)\n'
  awk -F '\t' '$1 == "class" { sub(/^io\.aplomb\./, "", $3); printf "%7.0f  %s\n", $2 / 1000, $3 }' "$@" | sort -rn | sed -n 1,30p
  echo
fi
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
