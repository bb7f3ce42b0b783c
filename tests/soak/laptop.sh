# shellcheck shell=bash disable=SC2154 # containers.sh sets the variables
# A computer that operates the machines of containers.sh through ssh, with the tree that "./mvnw -Pdist package" builds.
. tests/soak/containers.sh
tree=$PWD/packaging/target/tree

# use_ssh_root NAME COMMANDS: the machines reach no other network, so the commands must fill apt's cache.
use_ssh_root() {
  use_root "$1" openssh-server,sudo "apt-get -qq update; useradd -m admin
    $2
    echo 'Acquire::Retries 0;' >/etc/apt/apt.conf.d/90offline
    echo '127.0.0.1 localhost' >/etc/hosts
    echo 'nameserver 127.0.0.1' >/etc/resolv.conf
    echo 'admin ALL=NOPASSWD: ALL' >/etc/sudoers.d/admin"
}

# node1 is reached with sudo, node2 by its address, and node3 through a jump host.
prepare_ssh() {
  local machine
  mkdir "$work/bin" "$work/laptop"
  ssh-keygen -q -t ed25519 -N '' -f "$work/key"
  cat >"$work/ssh_config" <<CONFIG
Host node1
  HostName 192.0.2.11
  User admin
Host node3
  HostName 192.0.2.13
  ProxyJump 192.0.2.12
Host *
  User root
  IdentityFile $work/key
  UserKnownHostsFile $work/known_hosts
  StrictHostKeyChecking accept-new
CONFIG
  printf '#!/bin/sh\nexec %s -F %s "$@"\n' "$(command -v ssh)" "$work/ssh_config" >"$work/bin/ssh"
  chmod +x "$work/bin/ssh"
  for machine in "${machines[@]}"; do authorize "$machine"; done
}

authorize() { # MACHINE
  on "$1" 'cat >/run/key.pub; for home in /root /home/admin; do install -D -m 644 /run/key.pub $home/.ssh/authorized_keys; done' <"$work/key.pub"
}

start() { # MACHINE [OPTION...]
  boot "$@" --bind /dev/fuse --resolv-conf=off --system-call-filter="bpf @keyring"
  await "$1 runs sshd" on "$1" 'systemctl is-active ssh'
}

laptop() { step "laptop\$ $*" >&2; client env -C "$work/laptop" PATH="$work/bin:$tree/bin:$PATH" "$@"; }
expect() { [[ $1 == *"$2"* ]] || fail "'$2' is missing in: $1"; }

start_machines() {
  local machine
  create_network
  for machine in "${machines[@]}"; do
    connect "$machine" "192.0.2.1${machine#node}"
    start "$machine"
  done
  prepare_ssh
}

trap clean_up EXIT
[ "$(id -u)" = 0 ] || fail "requires root"
[ -x "$tree/bin/aplomb" ] || fail "build the packages first: ./mvnw -Pdist package"
for program in debootstrap systemd-nspawn ssh curl jq socat python3 zip; do
  command -v $program >/dev/null || fail "$program is missing; run tests/soak/install-tools"
done
