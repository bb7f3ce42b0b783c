#!/usr/bin/env bash
# Copies the entries of a private directory over those of a live one: place-files.sh SOURCE TARGET RSYNC [--delete|--staged] [OPTION...]
# With --delete, it first removes the entries that SOURCE lacks. With --staged, the private directory below has all entries already.
# The options are those of rsync.
#
# Each operation on a shared volume waits for several servers, and a rename costs as much as a creation. The files that the
# target lacks are therefore written in parallel into a private directory on its file system, from which whole directories are
# renamed. rsync then copies all other entries, and sets the attributes of the directories. It sets the owner and mode of a file
# by its temporary name, so that must be in the private directory too. No file is visible before it is complete.
#
# The lists are beside SOURCE, with names that begin with "./" and end with a NUL. SOURCE.staged gets the size of each batch,
# and SOURCE.progress the reports of rsync.
set -eo pipefail
export LC_ALL=C source=$1 live=/proc/self/fd/5 private=/proc/self/fd/6
temporary=$2/.aplomb-restore rsync=$3
exec 5<"$2/."
shift 3

if [ "${1:-}" = --staged ]; then
  shift
  staged=true
else
  staged=false
  rm -rf --one-file-system -- "$temporary"
  mkdir -m 700 -- "$temporary"
fi
exec 6<"$temporary/."
trap 'rm -rf --one-file-system -- "$temporary"' EXIT
case $(stat -L -c %u:%a $private) in
  "$(id -u)":*700) ;;
  *) echo "the directory $temporary is not private" >&2; exit 1 ;;
esac

# by_directory COMMAND FILE...: runs "COMMAND DIRECTORY FILE..." for each run of files in one directory.
by_directory() {
  local command=$1 batch=() file
  shift
  for file; do
    if [ ${#batch[@]} != 0 ] && [ "${file%/*}" != "${batch[0]%/*}" ]; then
      "$command" "${batch[0]%/*}" "${batch[@]}" || return
      batch=()
    fi
    batch+=("$file")
  done
  "$command" "${batch[0]%/*}" "${batch[@]}"
}

copy() {
  cp --preserve=mode,ownership,timestamps,xattr -t "$private/new/$1" -- "${@:2}" && du -bc -- "${@:2}" | tail -n 1 | cut -f 1 >>"$source.staged"
}

# A file stays in the private directory if its name has been taken meanwhile.
move() { mv -n -t "$live/$1" -- "${@:2}" 2>/dev/null || true; }

export -f by_directory copy move
in_parallel() { xargs -0 -r -n 64 -P 8 bash -c 'by_directory "$@"' bash "$1"; }
sorted() { sort -z -T "${source%/*}"; }

# copy_listed TARGET OPTION...: copies the entries on the standard input, without the contents of directories. A leading slash
# keeps rsync from copying the attributes of the top directory, and from taking a name for a comment.
copy_listed() { cut -z -c 2- | "$rsync" -aHAX --numeric-ids --from0 --files-from=- "${@:2}" "$source/" "$1/"; }

# Fails if the target cannot take files in this way. rsync then copies them, or reports the cause.
stage() {
  # The files would inherit a default ACL.
  [[ $(ls -ldL $private) != ??????????+* ]] &&
    find . -mindepth 1 -type d -print0 >"$source.directories" &&
    mkdir $private/new &&
    (cd $private/new && xargs -0 -r mkdir -- <"$source.directories") &&
    in_parallel copy <"$source.missing" &&
    copy_listed $private/new <"$source.directories"
}

if [ "${1:-}" = --delete ]; then
  shift
  "$rsync" -rlDx --delete --existing --ignore-existing --exclude="/${temporary##*/}" "$source/" "${temporary%/*}/"
fi

cd "$source"
find . -mindepth 1 -maxdepth 1 -print0 >"$source.top"
(cd $live && xargs -0 -r bash -c 'find "$@" -print0 2>/dev/null || true' bash) <"$source.top" | sorted >"$source.present"
# rsync keeps the names of a file with hard links together.
find . -type f -links 1 -print0 | sorted | comm -z -23 - "$source.present" >"$source.missing"

: >"$source.placed"
if [ -s "$source.missing" ] && { $staged || stage 2>/dev/null; }; then
  cd $private/new
  # rsync replaces a symbolic link that has the name of a directory.
  find . -mindepth 1 ! -type d -print0 -o -exec test -L "$live/{}" \; -prune \
    -o ! -exec test -e "$live/{}" \; -exec mv -T {} "$live/{}" \; -prune >"$source.remaining" 2>/dev/null
  in_parallel move <"$source.remaining"
  find . -type f -print0 | sorted | comm -z -23 "$source.missing" - >"$source.placed"
  cd "$source"
fi
rm -rf --one-file-system -- $private/new

find . -mindepth 1 -print0 | sorted | comm -z -23 - "$source.placed" |
  copy_listed "${temporary%/*}" --ignore-times --temp-dir=$private --info=progress2 --no-human-readable --outbuf=N "$@" >"$source.progress"
sync -f $live/.
