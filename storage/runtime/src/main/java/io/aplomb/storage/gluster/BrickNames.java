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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** The part of a brick on this machine in a {@link NameVote}. Thread-safe. */
public record BrickNames(BrickFiles files) {
    /**
     * What a brick has under a name.
     *
     * @param directory the GFID of the name's directory, if the brick has that
     * @param file the GFID of the entry
     * @param missed for each brick that has missed a change of the directory, the name of the
     *     extended attribute that records this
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
        Map<Name, Sighting> found = new HashMap<>();
        for (var each : names.stream().collect(Collectors.groupingBy(Name::directory)).entrySet()) {
            files.inDirectory(each.getKey(), directory -> sight(directory, each.getValue(), found));
        }
        Sighting nothing = new Sighting(Optional.empty(), Optional.empty(), List.of());
        return names.stream().map(name -> found.getOrDefault(name, nothing)).toList();
    }

    private static void sight(Path directory, List<Name> names, Map<Name, Sighting> found)
            throws IOException {
        Path self = directory.resolve(".");
        List<String> missed = new ArrayList<>();
        for (String attribute : FileNodes.attributeNames(BrickFiles.bytes(self))) {
            if (attribute.startsWith("trusted.afr.") && BrickFiles.awaitsNames(self, attribute)) {
                missed.add(attribute);
            }
        }
        Optional<String> own = BrickFiles.gfid(self).map(UUID::toString);
        for (Name name : names) {
            Optional<String> file = BrickFiles.gfid(name.in(directory)).map(UUID::toString);
            found.put(name, new Sighting(own, file, missed));
        }
    }

    /** Returns whether this brick has a file or directory, under any name. */
    public boolean has(UUID gfid) {
        return Files.exists(files.handle(gfid), NOFOLLOW_LINKS);
    }

    /**
     * Removes a name if it still has a GFID, so that Gluster's heal can bring the right file. A
     * directory with entries stays.
     *
     * @param inUse whether the volume has the file under another name. This brick may have its
     *     newest contents, so the handle stays, to which the heal links that name.
     * @return whether the name was removed
     */
    public boolean remove(Name name, UUID gfid, boolean inUse) throws IOException {
        AtomicBoolean removed = new AtomicBoolean();
        files.inDirectory(
                name.directory(), directory -> removed.set(remove(directory, name, gfid, inUse)));
        return removed.get();
    }

    private boolean remove(Path directory, Name name, UUID gfid, boolean inUse) throws IOException {
        Path entry = name.in(directory);
        Optional<UUID> parent = BrickFiles.gfid(directory.resolve("."));
        if (parent.isEmpty() || !BrickFiles.gfid(entry).equals(Optional.of(gfid))) {
            return false;
        }
        boolean keepsHandle =
                !FileTrees.isDirectory(entry)
                        && (inUse
                                || (int) Files.getAttribute(entry, "unix:nlink", NOFOLLOW_LINKS)
                                        > 2);
        BrickFiles.forgetNames(entry, parent.get(), /* own= */ true);
        try {
            Files.deleteIfExists(entry);
        } catch (DirectoryNotEmptyException _) {
            return false;
        }
        if (!keepsHandle) {
            Files.deleteIfExists(files.handle(gfid));
        }
        return true;
    }
}
