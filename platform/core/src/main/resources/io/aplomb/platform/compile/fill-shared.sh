#!/bin/bash
# fill-shared.sh APPLICATION FILES SHARED [owners]
#
# Runs in a release. It creates the shared directories in FILES, and copies into them what the release has brought. A file that the
# application has changed or deleted stays as it is. The hashes of the files that earlier runs have seen tell these cases apart.
# With 'owners', it runs as root of a container, and keeps the owners and the modes that the image has.
set -efu -o pipefail
export PATH=/usr/bin:/bin LC_ALL=C
files=$2 record=$2/.aplomb-brought.$1

keep=() brought=../.brought
if [ -n "${4-}" ]; then
  keep=('--preserve=mode,ownership') brought=brought
  touch "$record.partial"
  chown 1:1 "$record.partial" || {
    echo "the shared files refuse the users of an image; run 'gluster volume set files features.acl off' on a server, and reboot the servers one at a time" >&2
    exit 1
  }
  rm "$record.partial"
fi

# directory NAME TARGET
directory() {
  [ ! -d "$2" ] || return 0
  mkdir -p "$2"
  [ ${#keep[@]} = 0 ] || [ ! -d "$1" ] || { chown --reference "$1" "$2" && chmod --reference "$1" "$2"; }
}

cd $brought
for path in $3; do directory "$path" "$files/$path"; done
[ -n "$(ls -A)" ] || exit 0

# Each entry has 64 characters, two spaces and a name. Only files have a hash.
entries=$(mktemp)
trap 'rm -f "$entries"' EXIT
{
  find . -mindepth 1 ! -type f -printf "$(printf %064d 0)  %p\0"
  find . -type f -exec sha256sum -z {} +
} | sort -z >"$entries"

declare -A former
if [ -e "$record" ]; then
  while IFS= read -r -d '' entry; do former[${entry:66}]=${entry:0:64}; done <"$record"
fi

# put FILE TARGET: a reader finds the former file or the whole new one.
put() {
  cp -P "${keep[@]}" --remove-destination "$1" "$record.partial"
  [ -L "$1" ] || chmod u+w "$record.partial"
  mkdir -p "${2%/*}"
  mv -T "$record.partial" "$2"
}

while IFS= read -r -d '' entry; do
  name=${entry:66} target=$files/${entry:68} known=${former[${entry:66}]-}
  former[$name]=${entry:0:64}
  if [ "$known" = "${entry:0:64}" ]; then
    continue
  elif [ -z "$known" ]; then
    if [ -e "$target" ] || [ -L "$target" ]; then
      continue
    elif [ -d "$name" ] && [ ! -L "$name" ]; then
      directory "$name" "$target"
    else
      put "$name" "$target"
    fi
  elif [ -f "$name" ] && [ -f "$target" ] && [ "$(sha256sum <"$target")" = "$known  -" ]; then
    put "$name" "$target"
  elif [ -e "$target" ] && ! cmp -s "$name" "$target"; then
    echo "${name:2} stays as the application has changed it, although the release brings a new version"
  fi
done <"$entries"
# The names that this release lacks stay in the record, because a later one may bring them again.
for name in "${!former[@]}"; do printf '%s  %s\0' "${former[$name]}" "$name"; done | sort -z >"$entries"
cmp -s "$entries" "$record" || put "$entries" "$record"
