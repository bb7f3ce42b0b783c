package io.aplomb.platform.model;

import java.util.List;
import java.util.Optional;

/**
 * A directory that all application machines share. It belongs to root, and has a directory for each
 * application, unless it has an owner.
 *
 * @param on the servers of the volume; none for a plain directory at a recovery site
 * @param mount the directory on the application machines
 * @param disk the directory on which each server has mounted its disk
 * @param rootDisk whether that may be on the root file system
 * @param owner the account that owns the whole directory, which all applications then use
 * @param cache whether the mounts may use the kernel's caches
 */
public record SharedFiles(
        List<String> on,
        String mount,
        String disk,
        boolean rootDisk,
        Optional<String> owner,
        boolean cache) {
    /** The name of the volume. */
    public static final String VOLUME = "files";

    /** Copies the list. */
    public SharedFiles {
        on = List.copyOf(on);
    }

    /** Returns whether the directory is a replicated volume. */
    public boolean isVolume() {
        return !on.isEmpty();
    }

    /** Returns the empty file without which an unused directory could not be backed up. */
    public String firstFile() {
        return mount + "/.aplomb-platform";
    }

    /** Returns the directory in which an application keeps its files. */
    public String directory(Application application) {
        return owner.isPresent() ? mount : mount + "/" + application.name();
    }

    /** Returns a copy with other servers. */
    public SharedFiles movedTo(List<String> machines) {
        return new SharedFiles(machines, mount, disk, rootDisk, owner, cache);
    }

    SharedFiles onRootDisk() {
        return new SharedFiles(on, mount, "/srv", true, owner, cache);
    }
}
