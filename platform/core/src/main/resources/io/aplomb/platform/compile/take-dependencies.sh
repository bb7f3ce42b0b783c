#!/bin/sh
# take-dependencies.sh ORIGINAL KEEP...
#
# Gives a build, in its directory, dependencies that it may change. The daemon has put the files that the last build has left
# unchanged in ../.dependencies, so only the others are copied. See SharedDependencies.
set -eu
PATH=/usr/bin:/bin
original=$1 release=$PWD spare=../.dependencies
shift

rm -rf -- "$@"
for path; do
  if [ -d "$spare/$path" ] && [ ! -e "$path" ]; then
    mkdir -p -- "$(dirname -- "$path")"
    mv -T -- "$spare/$path" "$path"
  fi
done
(cd "$original" && cp -au --reflink=auto --parents -t "$release" -- "$@")
if [ -d $spare ]; then
  # The time of the list must be later than that of every copy, and the clock of a file system advances in steps of up to 10 ms.
  sleep 0.02
  find "$@" -type d -printf '%i %p\0' >$spare/.directories
fi
# The scripts of a Python environment would otherwise go on using the original.
find "$@" -maxdepth 2 -path '*/bin/*' -type f -exec grep -qIF "$original" {} ';' -exec sed -i "s,$original,$release,g" {} +
