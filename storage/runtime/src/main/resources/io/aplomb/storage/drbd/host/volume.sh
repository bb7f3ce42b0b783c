# shellcheck shell=sh
# The operations on the file system and the NFS server of a DRBD volume: sh -c "$(cat volume.sh)" aplomb-drbd ACTION NAME DEVICE ...
# They are a script because the lease watchdog must run them without the daemon. All are idempotent.
set -eu
action=$1 name=$2 device=$3
shift 3
nfs=/run/aplomb-nfs
nfsd=/proc/fs/nfsd

fail() { echo "$*"; exit 1; }
need() { command -v "$1" >/dev/null || fail "$1 is not installed; install the package $2"; }
state() { [ ! -e /proc/drbd ] || drbdsetup events2 --now "$name"; }
mounts() { while read -r source target _; do [ "$source" != "$device" ] || echo "$target"; done </proc/mounts; }
owns_nfs() { [ -e "$nfs/$name.owner" ]; }
has_threads() { [ -e $nfsd/threads ] && read -r threads <$nfsd/threads && [ "$threads" != 0 ]; }
is_alive() { [ -e "$nfs/$1.pid" ] && read -r pid <"$nfs/$1.pid" && grep -qs "^[0-9]* ($1) [^Z]" "/proc/$pid/stat"; }

root_runs() { for pid in $(pidof "$1"); do ! grep -qs '^Uid:[[:space:]]0[[:space:]]' "/proc/$pid/status" || return 0; done; return 1; }

spawn() {
  is_alive "$1" && return
  setsid "$@" </dev/null >"$nfs/$1.log" 2>&1 &
  echo $! >"$nfs/$1.pid"
}

check_nfs() {
  need rpc.nfsd nfs-kernel-server
  owns_nfs || ! { has_threads || root_runs nfsdcld; } ||
    fail "another NFS server is running; run: systemctl disable --now nfs-server nfsdcld"
}

# DIRECTORY. The list of the clients that may reclaim their locks moves with the files. The owner of the directory can replace
# its entries, and nfsdcld runs as root without capabilities, so it reaches the list through a mount of its own.
mount_client_list() {
  if ! mounts | grep -qxF $nfs/clients; then
    [ -d "$1/.aplomb-nfs" ] && [ ! -L "$1/.aplomb-nfs" ] || rm -f "$1/.aplomb-nfs"
    # shellcheck disable=SC2174 # the mode is for the last directories only
    mkdir -p -m 700 "$1/.aplomb-nfs" $nfs/clients
    mount --bind "$1/.aplomb-nfs" $nfs/clients
  fi
  if [ "$(findmnt -no SOURCE $nfs/clients)" != "${device}[/.aplomb-nfs]" ]; then
    umount $nfs/clients
    fail "$1/.aplomb-nfs has been replaced"
  fi
  chown 0:0 $nfs/clients
  chmod 700 $nfs/clients
  # A file of another user may have a second name or be open, so it is replaced by a copy and never given to root.
  find $nfs/clients -mindepth 1 -maxdepth 1 ! -type f -exec rm -rf --one-file-system {} +
  find $nfs/clients -mindepth 1 -maxdepth 1 ! -user 0 -exec sh -ec 'install -m 600 "$1" "$1.new"; mv "$1.new" "$1"' sh {} \;
}

# DIRECTORY CLIENTS OPTIONS LEASE GRACE
start_nfs() {
  check_nfs
  mkdir -p $nfs /run/rpc_pipefs
  : >"$nfs/$name.owner"
  [ -e $nfsd/threads ] || mount -t nfsd nfsd $nfsd
  [ -d /run/rpc_pipefs/nfsd ] || mount -t rpc_pipefs sunrpc /run/rpc_pipefs
  mount_client_list "$1"
  spawn nfsdcld --foreground --pipefsdir /run/rpc_pipefs --storagedir $nfs/clients
  for client in $2; do exportfs -i -o "$3,sync,no_subtree_check,fsid=0" "$client:$1"; done
  spawn rpc.mountd --foreground --no-tcp --no-udp
  # The kernel waits only a second for nfsdcld, and then keeps the list on the local disk.
  # shellcheck disable=SC2010 # searches the targets of the links
  until ls -l "/proc/$(cat $nfs/nfsdcld.pid)/fd" | grep -q inotify; do
    kill -0 "$(cat $nfs/nfsdcld.pid)" || fail "nfsdcld has exited: $(cat $nfs/nfsdcld.log)"
    sleep 0.1
  done
  # Clients reclaim only from a server with the same scope, which the kernel takes from the host name (RFC 8881, 2.10.4).
  has_threads || unshare --uts sh -ec 'hostname "$1"; rpc.nfsd --no-nfs-version 3 --lease-time "$2" --grace-time "$3" 8' \
    sh "aplomb-$(echo "$name" | tr _ -)" "$4" "$5"
}

# The server's threads hold the clients' open files and locks, which would prevent the unmount.
stop_nfs() {
  owns_nfs || return 0
  ! has_threads || echo 0 >$nfsd/threads
  exportfs -ua
  exportfs -f
  for daemon in rpc.mountd nfsdcld; do ! is_alive $daemon || kill -KILL "$pid"; done
  rm "$nfs/$name.owner"
}

# A primary that has lost its peer and the cluster suspends I/O, and an unmount would wait for ever. Resumed writes succeed
# on the local disk alone, so the users of the file system are cut off first. If the peer has been promoted, DRBD later reports
# a split brain. (Detaching the disk would make the writes fail, but Linux 6.1 then accesses the detached disk in resume-io.)
resume_suspended_io() {
  count=0
  while sleep 1; do
    case $(state) in *" suspended:no"* | '') count=0 ;; *) count=$((count + 1)) ;; esac
    [ $count -ge 3 ] || continue
    umount --lazy --all-targets --recursive "$device" &
    sleep 1
    fuser -skm "$device" || true
    [ -z "$(mounts)" ] || continue
    drbdsetup resume-io "$device" || true
  done
}

demote() {
  now=$(state)
  case $now in *"resource name:$name role:Primary"*) ;; *) stop_nfs; return ;; esac
  resume_suspended_io </dev/null >/dev/null 2>&1 &
  # shellcheck disable=SC2064 # the process that has just started
  trap "kill $! 2>/dev/null || true" EXIT
  stop_nfs
  attempts=0
  until error=$({ [ -z "$(mounts)" ] || umount --all-targets --recursive "$device"; } 2>&1 && drbdsetup secondary "$device" 2>&1); do
    attempts=$((attempts + 1))
    [ $attempts -le 20 ] || fail "$error"
    if [ $attempts -le 4 ]; then signal=TERM; else signal=KILL; fi
    fuser -skm -$signal "$device" || true
    sleep 0.5
  done
}

case $action in
  check-host) # NODE
    [ "$(uname -n)" = "$1" ] || fail "DRBD needs the host name $(uname -n) to equal the node name"
    need drbdadm drbd-utils
    need fuser psmisc
    need mkfs.ext4 e2fsprogs
    [ -e /proc/drbd ] || modprobe drbd || fail "the kernel has no module drbd"
    grep -q '^version: 8\.4' /proc/drbd || fail "only DRBD 8.4, the version in the Linux kernel, is supported"
    ;;
  inspect) # prints the size of a disk in bytes, and what it holds
    [ -b "$device" ] || fail "$device is not a block device"
    # The kernel refuses an exclusive open of a disk that is mounted, or is part of another device.
    ! wipefs --no-act --all --quiet "$device" 2>&1 | grep -q busy || fail "$device is in use"
    blockdev --getsize64 "$device"
    found=$(wipefs --noheadings --output TYPE "$device" | sort -u | xargs)
    [ -n "$found" ] || cmp -s -n 1048576 "$device" /dev/zero || found="unknown data"
    echo "$found"
    ;;
  check-nfs) check_nfs ;;
  erase) wipefs --all --quiet "$device" ;;
  erase-copy) # the path may have come to lead to another disk
    ! wipefs --noheadings --output TYPE "$device" | grep -qw drbd || wipefs --all --quiet "$device"
    ;;
  format) mkfs.ext4 -q -F "$device" ;;
  grow)
    case $(findmnt -fno FSTYPE -S "$device" || true) in
      ext?) resize2fs "$device" ;;
      xfs) xfs_growfs "$(mounts | head -n 1)" ;;
      *) echo "enlarge what is on $device yourself" ;;
    esac
    ;;
  serve) # DIRECTORY [CLIENTS OPTIONS LEASE GRACE]
    if ! mounts | grep -qxF "$1"; then
      mkdir -p "$1"
      # Nothing can be written to the bare mount point, where the file system has that attribute.
      chattr +i "$1" 2>/dev/null || true
      mount "$device" "$1"
    fi
    [ $# = 1 ] || start_nfs "$@"
    ;;
  monitor) # DIRECTORY [CLIENTS ...]
    grep -q "^$device $1 [^ ]* rw" /proc/mounts || fail "$device is not mounted on $1 for writing"
    [ $# = 1 ] || { owns_nfs && has_threads && is_alive nfsdcld && is_alive rpc.mountd; } || fail "the NFS server is not running"
    ;;
  release) chattr -i "$1" 2>/dev/null || true ;;
  demote) demote ;;
  stop)
    demote
    rm -rf "/run/aplomb-drbd/$name"
    case $(state) in *"name:$name "*) drbdsetup down "$name" ;; esac
    ;;
  *) fail "unknown action $action" ;;
esac
