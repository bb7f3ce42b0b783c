package io.aplomb.lab.cli;

import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.file.FileTrees;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.host.rpc.Json;
import io.aplomb.platform.rehearsal.RehearsalReport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;

/**
 * The copy of a lab's disks as they were after a restore, from which later rehearsals begin. The
 * machines must be off while their disks are copied. The description is written last and removed
 * first, so an interrupted copy is never used.
 *
 * @param identity names everything on which the contents of the disks depend
 */
record KeptDisks(TemporaryLab lab, Collection<String> machines, String identity) {
    private record Description(String identity, RehearsalReport.Restore restore) {}

    Path directory() {
        return lab.sibling("kept");
    }

    private Path description() {
        return directory().resolve("description.json");
    }

    /** Returns the restore whose result is kept, if it has this identity. */
    Optional<RehearsalReport.Restore> find() throws IOException {
        if (!Files.exists(description())) {
            return Optional.empty();
        }
        Description known = Json.read(Files.readString(description()), Description.class);
        return known.identity().equals(identity) ? Optional.of(known.restore()) : Optional.empty();
    }

    void save(RehearsalReport.Restore restore) throws IOException, InterruptedException {
        Files.createDirectory(directory());
        try {
            for (String machine : machines) {
                copy(lab.disk(machine), directory().resolve(machine));
            }
            SystemPrograms.run("sync", "-f", directory().toString());
        } catch (IOException failed) {
            remove();
            throw failed;
        }
        RehearsalReport.Restore kept =
                new RehearsalReport.Restore(
                        restore.dataAsOfMs(), restore.sizeBytes(), restore.durationMs(), true);
        AtomicFile.writeSecret(
                description(),
                Json.write(new Description(identity, kept)).getBytes(StandardCharsets.UTF_8));
    }

    void load() throws IOException, InterruptedException {
        for (String machine : machines) {
            FileTrees.delete(lab.disk(machine));
            copy(directory().resolve(machine), lab.disk(machine));
        }
    }

    /** The option {@code -a} also keeps hard links and the attributes of overlays and bricks. */
    private static void copy(Path from, Path to) throws IOException, InterruptedException {
        SystemPrograms.run(
                "cp",
                "-a",
                "--preserve=xattr",
                "--reflink=auto",
                "-T",
                "--",
                from.toString(),
                to.toString());
    }

    void remove() throws IOException, InterruptedException {
        Files.deleteIfExists(description());
        SystemPrograms.run("rm", "-rf", "--", directory().toString());
    }
}
