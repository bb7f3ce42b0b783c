#!/bin/bash
# Runs the program of this script's name at the other end of the link between a lab machine and its guest, with the variables
# of OCF, DRBD and Aplomb. As "sh", it forwards only the script of DRBD volumes.
program=${0##*/}
[ "$program" != sh ] || [ "$3" = aplomb-drbd ] || exec /bin/sh "$@"
[ ! -e "$0.guest" ] || program=$0.guest
[ "$1" != meta-data ] || exec "$program" "$@"
read -r other </run/other-end || exit 1
exec 3<>"/dev/tcp/$other/9000" || exit 1
quote() { printf "'%s' " "${1//\'/\'\\\'\'}"; }
{
  for variable in ${!OCF_@} ${!DRBD_@} ${!APLOMB_@}; do printf 'export '; quote "$variable=${!variable}"; printf '; '; done
  printf 'exec 3>&1; errors=$('
  for word in "$program" "$@"; do quote "$word"; done
  # shellcheck disable=SC2028 # the guest's printf expands them
  echo '</dev/null 2>&1 >&3 3>&-); printf "forwarded-status %s\n%s\nforwarded-end\n" $? "$errors"; exit'
} >&3
status=
while IFS= read -r line <&3; do
  case $status:$line in
    :*"forwarded-status "[0-9]*) printf %s "${line%forwarded-status *}"; status=${line##* } ;;
    :*) printf '%s\n' "$line" ;;
    *:forwarded-end) exit "$status" ;;
    *:?*) printf '%s\n' "$line" >&2 ;;
  esac
done
exit 1
