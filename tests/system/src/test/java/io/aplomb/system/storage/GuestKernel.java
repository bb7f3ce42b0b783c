package io.aplomb.system.storage;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.testkit.Guest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A QEMU guest that serves as the kernel of a lab machine. It runs inside the machine, so a power
 * cut ends both.
 *
 * <p>Scripts in the machine's search path forward the programs of DRBD volumes into the guest. The
 * two share {@code /etc/drbd.d} and the directory of the fence handler. Guest N has the addresses
 * 10.0.N.2 and 192.168.1.(9 + N), which the machines route, and receives the machine's NFS port.
 */
final class GuestKernel {
    /** A shell in the guest, as a program of the machine. */
    static final String SHELL = "/usr/local/lib/guest/dash";

    private static final int MACHINES = 3;

    private static final List<String> MODULES =
            List.of("virtio_blk", "virtio_net", "crc32c_generic", "ext4", "drbd", "nfsd");

    private static final String PREPARE_MACHINE =
            """
            mkdir -p $guest/share/run /run/aplomb-drbd /usr/local/lib/guest
            [ -d $guest/share/drbd.d ] || cp -r /etc/drbd.d $guest/share
            rm -rf $guest/share/run/* $guest/initrd.d
            truncate -s 64M $guest/disk
            mount --bind $guest/share/drbd.d /etc/drbd.d
            mount --bind $guest/share/run /run/aplomb-drbd
            echo 10.0.$number.2 >/run/other-end
            for program in sbin/drbdadm sbin/drbdsetup sbin/mkfs.ext4 sbin/sh lib/guest/dash; do
              install $guest/share/forward.sh /usr/local/$program
            done
            ip tuntap add tap0 mode tap
            ip address add 10.0.$number.1/24 dev tap0
            ip link set tap0 up
            ip route add 192.168.1.$((9 + number)) dev tap0
            echo 1 >/proc/sys/net/ipv4/ip_forward
            nft -f - <<END
            table ip guest {
              chain nfs { type nat hook prerouting priority -100; fib daddr type local tcp dport 2049 dnat to 10.0.$number.2; }
              chain cable { type filter hook forward priority 0; }
            }
            END
            """;

    private GuestKernel() {}

    /** Connects a machine to the guests of the others. */
    static void route(LabMachine machine, int number) throws IOException {
        for (int other = 1; other <= MACHINES; other++) {
            if (other != number) {
                for (String guest :
                        List.of("10.0.%d.2".formatted(other), "192.168.1." + (9 + other))) {
                    machine.runChecked(
                            "ip", "route", "add", guest, "via", DrbdLab.NETWORK + (10 + other));
                }
            }
        }
    }

    /**
     * Makes a machine run the OCF agents for DRBD and file systems in its guest, and the guest run
     * Pacemaker's commands on the machine. It lasts until the next boot.
     */
    static void forwardAgents(LabMachine machine, int number, Path aplomb) throws IOException {
        machine.runChecked(
                "/bin/sh",
                "-ec",
                """
                cd /usr/lib/ocf/resource.d
                for agent in linbit/drbd heartbeat/Filesystem; do cp $agent $agent.guest; cp /usr/local/sbin/sh $agent; done
                mkdir /run/commands; %s links /run/commands
                """
                        .formatted(aplomb));
        machine.start(
                "/bin/sh",
                "-c",
                "PATH=$APLOMB_STATE/agent-tools:/run/commands:$PATH "
                        + "exec socat TCP-LISTEN:9000,bind=10.0.%d.1,fork EXEC:/bin/sh,nofork"
                                .formatted(number));
        machine.runChecked(
                SHELL,
                "-ec",
                """
                install forward.sh /run
                for tool in cibadmin crmadmin crm_attribute crm_master crm_resource; do mount --bind /run/forward.sh /usr/sbin/$tool; done
                """);
    }

    /** Boots the guest of a machine that has just been switched on. Its disk persists. */
    static Guest boot(LabMachine machine, int number, boolean mountsNfs)
            throws IOException, InterruptedException {
        Path directory = machine.directory().resolve("guest");
        Path share = Files.createDirectories(directory.resolve("share"));
        for (String script : List.of("forward.sh", "guest.sh")) {
            try (InputStream in =
                    Objects.requireNonNull(GuestKernel.class.getResourceAsStream(script))) {
                Files.write(share.resolve(script), in.readAllBytes());
            }
        }
        String variables =
                "guest=%s name=%s number=%d\n".formatted(directory, machine.name(), number);
        machine.runChecked("/bin/sh", "-ec", variables + PREPARE_MACHINE);
        Guest guest =
                Guest.boot(
                        Stream.concat(machine.enterCommand(List.of()).stream(), Stream.of("setsid"))
                                .toList(),
                        directory,
                        Stream.concat(
                                        MODULES.stream(),
                                        mountsNfs ? Stream.of("nfsv4") : Stream.empty())
                                .toList(),
                        List.of(
                                "-drive", "file=disk,format=raw,if=virtio",
                                "-netdev", "tap,id=n,ifname=tap0,script=no,downscript=no",
                                "-device", "virtio-net-pci,netdev=n,romfile="));
        guest.run(variables + ". ./guest.sh");
        return guest;
    }
}
