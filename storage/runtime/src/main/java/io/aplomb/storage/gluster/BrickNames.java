package io.aplomb.storage.gluster;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.aplomb.host.file.FileTrees;
import io.aplomb.linux.FileNodes;
import io.aplomb.storage.gluster.BrickRepair.Name;
import io.aplomb.storage.volume.NameVote;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/** The part of a brick on this machine in a {@link NameVote}. Thread-safe. */
public record BrickNames(BrickFiles files) {
    /**
     * What a brick has under a name.
     *
     * @param directory the GFID of the name's directory, if the brick has that
     * @param file the GFID of the entry
     * @param missed the attributes of the bricks that have missed a change of the directory
     */
    public record Sighting(
            Optional<String> directory, Optional<String> file, List<String> missed) {}

    /** Returns the first names in some directories whose change another brick may have missed. */
    public List<Name> recorded(List<String> directories) throws IOException {
        List<Name> names = new ArrayList<>();
        for (String path : directories) {
            files.inDirectory(
                    path,
                    directory ->
                            files.forEachChangedName(
                                    directory,
                                    record -> {
                                        if (names.size() < BrickFiles.MAX_ENTRIES) {
                                            names.add(Name.of(path, record));
                                        }
                                    }));
        }
        return names;
    }

    /** Returns one sighting for each name. */
    public List<Sighting> sight(List<Name> names) throws IOException {
        List<Sighting> found = new ArrayList<>();
        for (Name name : names) {
            AtomicReference<Sighting> sighting =
                    new AtomicReference<>(
                            new Sighting(Optional.empty(), Optional.empty(), List.of()));
            files.inDirectory(name.directory(), directory -> sighting.set(sight(directory, name)));
            found.add(sighting.get());
        }
        return found;
    }

    private static Sighting sight(Path directory, Name name) throws IOException {
        Path self = directory.resolve(".");
        List<String> missed = new ArrayList<>();
        for (String attribute : FileNodes.attributeNames(BrickFiles.bytes(self))) {
            if (attribute.startsWith("trusted.afr.") && BrickFiles.awaitsNames(self, attribute)) {
                missed.add(attribute);
            }
        }
        return new Sighting(
                BrickFiles.gfid(self).map(UUID::toString),
                BrickFiles.gfid(name.in(directory)).map(UUID::toString),
                missed);
    }

    /**
     * Removes a name if it still has a GFID, so that Gluster's heal can bring the right file. The
     * handle goes with the last name. A directory with entries stays.
     *
     * @return whether the name was removed
     */
    public boolean remove(Name name, UUID gfid) throws IOException {
        AtomicBoolean removed = new AtomicBoolean();
        files.inDirectory(
                name.directory(), directory -> removed.set(remove(directory, name, gfid)));
        return removed.get();
    }

    private boolean remove(Path directory, Name name, UUID gfid) throws IOException {
        Path entry = name.in(directory);
        Optional<UUID> parent = BrickFiles.gfid(directory.resolve("."));
        if (parent.isEmpty() || !BrickFiles.gfid(entry).equals(Optional.of(gfid))) {
            return false;
        }
        boolean hasOtherName =
                !FileTrees.isDirectory(entry)
                        && (int) Files.getAttribute(entry, "unix:nlink", NOFOLLOW_LINKS) > 2;
        BrickFiles.forgetNames(entry, parent.get(), /* own= */ true);
        try {
            Files.deleteIfExists(entry);
        } catch (DirectoryNotEmptyException _) {
            return false;
        }
        if (!hasOtherName) {
            Files.deleteIfExists(files.handle(gfid));
        }
        return true;
    }
}
