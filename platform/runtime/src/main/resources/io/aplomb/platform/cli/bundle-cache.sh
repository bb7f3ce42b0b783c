# shellcheck shell=sh
# Receives the copy $1 of a bundle, and keeps the last large one in the cache $2. The action is $3. The lines are joined.
# shellcheck disable=SC2086,SC2046,SC2005
action=$3;
# A directory beside the copy replaces the cache, unless the cache's parent is root's alone.
[ -n "$(find "${2%/*}/" -maxdepth 0 -uid "$(stat -c %u "${1%/*}")" ! -perm /022 2>/dev/null)" ] || set -- "$1" "$1.cache";
case $action in
# Writes a small copy. It removes the cache, which could keep a former private key for ever.
  write) rm -rf "$2"; cat >"$1";;
# Frees the space of an interrupted copy.
  forget) rm -f "$2/arrived" "$2/arrived.blocks";;
# Keeps what an interrupted copy has left, and prints the free KiB beside the copy, and the three indexes in the cache.
  examine)
    if [ -s "$2/partial.blocks" ] && [ -f "$2/partial" ]; then
      rm -f "$2/arrived"; mv "$2/partial" "$2/arrived"; mv "$2/partial.blocks" "$2/arrived.blocks";
    fi;
    echo; echo $(df -k --output=avail "${1%/*}" | tail -n 1),$(cat "$2/base.blocks" 2>/dev/null),$(cat "$2/arrived.blocks" 2>/dev/null),$(cat "$2/entries" 2>/dev/null);;
# Writes the copy from the instructions in the input, and prints whether it is right. If it can, it keeps the copy in the cache
# from the beginning, and extends its index after each part.
  assemble)
    umask 077; part='dd bs=64K iflag=fullblock,count_bytes,skip_bytes status=none';
    rm -f "$1" "$2/partial" "$2/partial.blocks" "$2/index"; : >"$1";
    if { mkdir -p "$2" && ln "$1" "$2/partial"; } 2>/dev/null; then exec 3>"$2/partial.blocks"; else exec 3>/dev/null; fi;
    while read -r kind first second; do
      case $kind in
        data) $part count=$first;;
        base | arrived) $part if="$2/$kind" skip=$first count=$second 2>/dev/null || true;;
        blocks) printf %s "$first" >&3;;
        *) break;;
      esac;
    done >"$1";
    [ "$kind" = end ] || exit 0;
    rm -f "$2/arrived" "$2/arrived.blocks" "$2/base.blocks" "$2/base"; echo;
    if [ -n "$first" ] && [ "$(sha256sum <"$1")" != "$first  -" ]; then rm -f "$2/partial" "$2/partial.blocks"; echo wrong; exit; fi;
    { mv "$2/partial" "$2/base" && mv "$2/partial.blocks" "$2/base.blocks"; } 2>/dev/null || true; echo right;;
# Makes what the command has unpacked from the copy the base in the cache, and removes what lost connections have left.
  keep)
    cd "$2" 2>/dev/null || exit 0; new=new$(printf %s "$1" | tr / _); [ -f "$new.entries" ] || exit 0;
    rm -f entries; [ ! -e tree ] || mv -T tree former.$$;
    mv -T "$new.d" tree; mv "$new.manifest" manifest; mv "$new.entries" entries;
    setsid -f find . -maxdepth 1 \( -name 'former.*' -o -name 'new*' -mtime +0 \) -exec rm -rf {} + </dev/null >/dev/null 2>&1;;
esac
