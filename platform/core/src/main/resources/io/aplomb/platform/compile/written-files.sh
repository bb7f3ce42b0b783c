#!/bin/bash
# Handles the files that an application has written into a built release that is not read-only. It runs as the release's owner.
#
#   written-files.sh list RELEASE SHARED
#       prints the names of those that "save" has not handled yet, each followed by a zero byte
#   written-files.sh save FILES SHARED SCRATCH RELEASE...
#       copies those of the shared directories into FILES, where the newer of two versions gets the name
#
# All else that is outside the scratch directories stays in the release, whose file .aplomb-left lists it. Such a release is not removed.
set -efu -o pipefail
export PATH=/usr/bin:/bin LC_ALL=C

# is_in NAME DIRECTORIES
is_in() {
  local directory
  for directory in $2; do
    [[ $directory != . && $1/ != "$directory"/* ]] || return 0
  done
  return 1
}

# newer TIME FILE [TEST...]: unpacking an archive sets any modification time, and a further hard link changes the status time.
newer() {
  find . -ignore_readdir_race -mindepth 1 \( -path './.aplomb-*' -o -name __pycache__ \) -prune -o \
    \( -type f -o -type l -o -type d -empty \) "-newerc$1" "$2" \( -links 1 -o "-newerm$1" "$2" \) "${@:3}" -printf '%P\0'
}

# The file .aplomb-saved has the time of the last "save", and names the directories that had been copied by then.
list() {
  local built=(m ../.built) directory saved tests
  # Tomcat creates this file last when it unpacks an archive, and gives it the archive's modification time.
  [ -e ../.built ] || built=(c META-INF/war-tracker)
  if [ ! -e .aplomb-saved ]; then
    newer "${built[@]}"
    return
  fi
  newer m .aplomb-saved
  for directory in $shared; do
    ! is_in "$directory" "$(<.aplomb-saved)" || continue
    tests=(-path "./$directory/*" ! -newercm .aplomb-saved)
    for saved in $(<.aplomb-saved); do tests+=(! -path "./$saved/*"); done
    newer "${built[@]}" "${tests[@]}"
  done
}

leave() {
  printf '%s\n' "$1" >>.aplomb-left
  left=$((left + 1))
}

copy() {
  local target=$files/$1
  if [ -d "./$1" ] && [ ! -L "./$1" ]; then
    mkdir -p "$target"
    return
  elif [ -e "$target" ] || [ -L "$target" ]; then
    ! cmp -s "./$1" "$target" || return 0
    if [ -d "$target" ] || [ ! "./$1" -nt "$target" ]; then
      leave "$1"
      return
    fi
    mkdir -p "$replaced/${1%/*}"
    cp -a "$target" "$replaced/$1"
    leave "$replaced/$1"
    sync -f .
  fi
  [ -d "${target%/*}" ] || mkdir -p "${target%/*}"
  cp -Pp --remove-destination "./$1" "$files/.aplomb-partial.$HOSTNAME"
  mv -T "$files/.aplomb-partial.$HOSTNAME" "$target"
  copied=$((copied + 1))
}

if [ "$1" = list ]; then
  cd "$2"
  shared=$3
  list
  exit
fi

files=$2 shared=$3 scratch=$4 replaced=.aplomb-replaced/$(date +%FT%T)
written=$(mktemp)
trap 'rm -f "$written"' EXIT
for release in "${@:5}"; do
  cd "$release"
  copied=0 left=0
  # A file that is written from now on is newer than this one, also by the coarse clock of a file system.
  echo "$shared" >.aplomb-saving
  sleep 0.02
  list >"$written"
  while IFS= read -r -d '' name; do
    if [ ! -e "./$name" ] && [ ! -L "./$name" ]; then
      continue
    elif is_in "$name" "$shared"; then
      copy "$name"
    elif ! is_in "$name" "$scratch"; then
      leave "$name"
    fi
  done <"$written"
  sync -f . ${files:+"$files"}
  mv .aplomb-saving .aplomb-saved
  [ $copied = 0 ] || echo "copied $copied file(s) from $release to $files"
  [ $left = 0 ] || echo "left $left file(s) in the release; they are listed in $release/.aplomb-left"
done
