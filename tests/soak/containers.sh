# shellcheck shell=bash disable=SC2154 # the scripts that source it set release and vip
# Debian machines with systemd, in containers on a private network. The script that sources this file sets release to 12 or 13,
# and vip to the address of the service.
case $release in
  12) suite=bookworm ;;
  13) suite=trixie ;;
  *) echo "the release of Debian must be 12 or 13" >&2; exit 2 ;;
esac
machines=(node1 node2 node3)
net=aplomb-packages-$$
work=$(mktemp -d)
declare -A init=()
children=()

fail() { echo "FAILED: $*" >&2; exit 1; }
step() { echo "$(date +%T) $*"; }

# on MACHINE COMMAND: runs a shell command as root on a machine.
on() { nsenter -t "${init[$1]}" -a env -i PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/root sh -ec "cd; $2"; }

# await DESCRIPTION COMMAND...: repeats a command until it succeeds, for at most two minutes.
await() {
  local description=$1 deadline=$((SECONDS + 120))
  shift
  until "$@" >/dev/null 2>&1; do
    [ $SECONDS -lt $deadline ] || fail "timed out waiting until $description"
    sleep 0.2
  done
}

# The control group hierarchies that systemd manages.
hierarchies() { findmnt -rn -o TARGET,FSTYPE,OPTIONS | awk '$2 == "cgroup2" || $3 ~ /name=systemd/ { print $1 }'; }

clean_up() {
  local status=$? machine hierarchy
  set +e
  for machine in "${!init[@]}"; do
    [ $status = 0 ] || on "$machine" 'journalctl -u aplomb -n 40 --no-pager' >&2
    kill -KILL "${init[$machine]}"
  done
  kill "${children[@]}" 2>/dev/null
  wait
  for machine in "${machines[@]}" client; do umount "$work/$machine/root" 2>/dev/null; done
  for machine in "${machines[@]}" web1 web2 client switch; do ip netns delete "$net-$machine" 2>/dev/null; done
  for hierarchy in $(hierarchies); do find "$hierarchy/$net"-* -depth -type d -delete 2>/dev/null; done
  rm -rf --one-file-system "$work"
}

# use_root NAME PACKAGE,... [COMMANDS]: selects the machines' root. The first use creates it, and runs the commands in it.
use_root() {
  base=${APLOMB_DEBIAN_ROOT:-/var/cache/aplomb-tests/debian}-$release-$1
  [ ! -d "$base" ] || return 0
  step "creating a Debian root in $base"
  rm -rf --one-file-system "$base.new"
  mkdir -p "$base.new"
  unshare -m debootstrap --variant=minbase --include="systemd,systemd-sysv,dbus,iproute2,procps,$2" $suite "$base.new" >/dev/null
  printf '#!/bin/sh\nexit 101\n' | install /dev/stdin "$base.new/usr/sbin/policy-rc.d"
  TMPDIR=/tmp DEBIAN_FRONTEND=noninteractive unshare --fork --pid --mount chroot "$base.new" sh -ec "mount -t proc proc /proc; ${3:-}" >/dev/null
  rm "$base.new/usr/sbin/policy-rc.d"
  mv "$base.new" "$base"
}

create_network() {
  ip netns add "$net-switch"
  ip -n "$net-switch" link add bridge type bridge
  ip -n "$net-switch" link set bridge up
  connect client 192.0.2.2
}

connect() { # NAME ADDRESS
  ip netns add "$net-$1"
  ip -n "$net-switch" link add "$1" type veth peer name eth0 netns "$net-$1"
  ip -n "$net-switch" link set "$1" master bridge up
  ip -n "$net-$1" address add "$2/24" dev eth0
  ip -n "$net-$1" link set eth0 up
  ip -n "$net-$1" link set lo up
}

boot() { # NAME [OPTION...]
  local root=$work/$1/root
  mkdir -p "$root" "$work/$1/upper" "$work/$1/work" "$work/shared"
  mountpoint -q "$root" || mount -t overlay overlay -o "lowerdir=$base,upperdir=$work/$1/upper,workdir=$work/$1/work" "$root"
  await "the previous container of $1 has ended" test ! -e "$work/$1/.#root.lck"
  echo "$1" >"$root/etc/hostname"
  (
    for hierarchy in $(hierarchies); do
      echo $BASHPID >"$(mktemp -d "$hierarchy/$net-$1.XXXX")/cgroup.procs"
    done
    exec systemd-nspawn --quiet --boot --directory "$root" --machine "$1" --register=no --keep-unit --link-journal=no \
      --console=passive --capability=all "${@:2}" --bind "$work/shared:/mnt/shared" --network-namespace-path "/run/netns/$net-$1"
  ) >"$work/$1/console" 2>&1 &
  await "$1 starts" pgrep -P $! -x systemd
  init[$1]=$(pgrep -P $! -x systemd)
  await "$1 has booted" on "$1" 'systemctl is-system-running | grep -Ex "running|degraded"'
}

cut_power() { # MACHINE ROLE
  step "cutting the power of $1, which $2"
  ip -n "$net-switch" link set "$1" down
  kill -KILL "${init[$1]}"
  unset "init[$1]"
}

client() { ip netns exec "$net-client" "$@"; }
holder() { for machine in "${!init[@]}"; do [ -z "$(on "$machine" "ip -o address show to $vip")" ] || echo "$machine"; done; }
