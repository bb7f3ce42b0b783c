#!/bin/sh
# keep-dependencies.sh KEEP...
#
# Ends the installation of dependencies, in their directory. Tools such as uv and pnpm link files to their cache, through which
# the account could change them later. Those are replaced by copies. A file for which that fails is not shared between releases.
set -eu
PATH=/usr/bin:/bin

ls -d -- "$@" >/dev/null
copies=$(mktemp -d .copies.XXXXXX)
if find "$@" -type f -links +1 -exec cp -p --reflink=auto --parents -t "$copies" -- {} +; then
  cp -Rlf "$copies/." . || true
fi
find "$copies" -type d -exec chmod u+w {} +
rm -rf "$copies"
sync -f .
