#!/bin/sh
# Builds the initial file system of a guest in the current directory: guest-initrd.sh KERNEL_DIRECTORY MODULE...
set -eu
PATH=$PATH:/usr/sbin:/sbin
kernel=$1
shift
mkdir -p initrd.d/modules initrd.d/dev initrd.d/host
cp "$kernel/busybox" initrd.d
# Each module is listed after those it depends on.
modprobe -d "$kernel" -S "$(ls "$kernel/lib/modules")" -C /dev/null --show-depends -a virtio_pci 9pnet_virtio 9p "$@" >modules
awk '$1 == "insmod" && !seen[$2]++ { print $2 }' modules | while read -r file; do
  cp "$file" initrd.d/modules
  basename "$file" >>initrd.d/load-order
done

cat >initrd.d/init <<'END'
#!/busybox sh
# An error ends this script, which makes the kernel panic and QEMU exit. $share comes from the kernel's command line.
set -e
b=/busybox
for module in $($b cat /load-order); do $b insmod "/modules/$module"; done
options=trans=virtio,version=9p2000.L,msize=512000
$b mount -t 9p -o $options,ro,cache=loose host /host
$b mount -t proc proc /host/proc
$b mount -t sysfs sysfs /host/sys
$b mount -t devtmpfs devtmpfs /host/dev
$b mount -t tmpfs tmpfs /host/run
$b mount -t 9p -o $options share "/host$share"
$b ip link set lo up
exec </host/dev/ttyS1 >/host/dev/ttyS1
$b stty raw -echo
echo "guest-status 0"
export PATH=/usr/sbin:/usr/bin:/sbin:/bin TMPDIR=/run
exec $b chroot /host /bin/sh -c 'cd "$share"; /bin/sh -s +i 2>&1'
END
chmod +x initrd.d/init
(cd initrd.d && find . | cpio --quiet -o -H newc) >initrd
