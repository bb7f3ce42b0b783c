# shellcheck shell=sh disable=SC2154 # the caller sets the variables
# Prepares the guest of a lab machine, in the shared directory. It needs $name and $number.
set -e
hostname "$name"
ip address add "10.0.$number.2/24" dev eth0
ip address add "192.168.1.$((9 + number))/32" dev eth0
ip link set eth0 up
ip route add default via "10.0.$number.1"
echo "10.0.$number.1" >/run/other-end
for directory in /srv /var/lib/drbd /var/lib/nfs; do mount -t tmpfs tmpfs $directory; done
mkdir -p /run/lock /run/aplomb-drbd /run/resource-agents
touch /var/lib/nfs/etab /var/lib/nfs/rmtab
ln -s /proc/self/fd /dev/fd
mount --bind drbd.d /etc/drbd.d
mount --bind run /run/aplomb-drbd
# The disk of the course's example. The rest of /dev/vda is room to grow.
addpart /dev/vda 1 0 $((48 * 2048))
ln -s vda1 /dev/sdb1
socat TCP-LISTEN:9000,fork,reuseaddr,backlog=64 EXEC:/bin/sh,nofork >/dev/null 2>&1 &
until grep -qi ':2328 0*:0000 0A' /proc/net/tcp; do sleep 0.1; done # port 9000 is listening
