package io.aplomb.system.cluster.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.testkit.RequiredTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Small ext4 file system for a machine's state directory, which a test can fill or wipe. It is
 * stored in an image file and survives a loss of power. Only the machine mounts it, so the kernel
 * releases the loop device when the machine stops.
 */
public final class StateDisk {
    private static final String SIZE = "64M";

    private StateDisk() {}

    static Path directory(LabMachine machine) {
        return machine.directory().resolve("state");
    }

    private static Path image(LabMachine machine) {
        return machine.directory().resolve("state.img");
    }

    private static Path filler(LabMachine machine) {
        return directory(machine).resolve("filler");
    }

    /**
     * Creates and mounts a file system with a copy of what the directory holds, which is nothing on
     * a new machine. The machine must not have mounted one yet.
     */
    public static void create(LabMachine machine) throws IOException {
        String mkfs = RequiredTool.path("mkfs.ext4").toString();
        Files.deleteIfExists(image(machine));
        Files.createDirectories(directory(machine));
        machine.runChecked(
                mkfs,
                "-q",
                "-m0",
                "-b4096",
                "-d",
                directory(machine).toString(),
                image(machine).toString(),
                SIZE);
        mountIfCreated(machine);
    }

    /** Mounts the file system after a boot, which also clears the daemon's run directory. */
    static void mountIfCreated(LabMachine machine) throws IOException {
        if (Files.exists(image(machine))) {
            machine.runChecked(
                    "sh",
                    "-ec",
                    "mount -o loop \"$0\" \"$1\"; chmod 700 \"$1\"; rm -rf \"$1/run\"",
                    image(machine).toString(),
                    directory(machine).toString());
        }
    }

    /** Uses up all free space. */
    public static void fill(LabMachine machine) throws IOException {
        // The kernel returns the blocks that it reserved for delayed allocation after a sync.
        String fill = "for pass in 1 2; do cat /dev/zero >>\"$0\"; sync -f \"$0\"; done";
        assertThat(machine.runChecked("sh", "-c", fill, filler(machine).toString()))
                .contains("No space left on device");
    }

    /** Frees the space that {@link #fill} used. */
    public static void free(LabMachine machine) throws IOException {
        machine.runChecked("rm", filler(machine).toString());
    }
}
