# shellcheck shell=bash
# The lab of platform/faults.yaml with the application platform/notes, for the scripts that source this file.
# APLOMB can name another launcher.
soak=$(realpath "$(dirname "${BASH_SOURCE[0]}")")
launcher=$(realpath "${APLOMB:-$soak/../../aplomb}")

aplomb() { "$launcher" "$@"; }
fail() { echo "FAILED: $*" >&2; exit 1; }
usage() { sed -n '2,/^set /s/^# \?//p' "$0" >&2; exit 2; }

# lab_up ENGINE: builds the lab in a new working directory, which stays with the machines' logs after a failure.
lab_up() {
  work=$(mktemp -d)
  chmod 755 "$work"
  cd "$work" || exit
  export APLOMB_LABS=$work/labs
  trap 'lab_down $?' EXIT
  trap 'exit 130' INT TERM HUP
  cp -r "$soak/platform/notes" web
  sed "s/postgresql/$1/" "$soak/platform/faults.yaml" >platform.yaml
  aplomb lab up platform.yaml --disks
}

lab_down() {
  [ "$1" = 0 ] || tar -cf logs.tar labs/*/events labs/*/*/*.log labs/*/*/*/var/lib/aplomb/events || true
  aplomb lab down
  if [ "$1" = 0 ]; then rm -rf "$work"; else echo "The logs are in $work" >&2; fi
}
