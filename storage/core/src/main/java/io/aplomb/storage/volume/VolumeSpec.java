package io.aplomb.storage.volume;

import java.util.List;
import java.util.Optional;

/**
 * The description from which a Gluster volume is created. Immutable.
 *
 * @param disk the directory on which each of the nodes has mounted its disk
 * @param rootDisk whether that may be on the root file system
 * @param arbiter {@code NODE} or {@code NODE:DIRECTORY}; by default two copies get the witness
 * @param noArbiter whether two copies do without a third vote
 */
public record VolumeSpec(
        String name,
        List<String> nodes,
        String disk,
        boolean rootDisk,
        Optional<String> arbiter,
        boolean noArbiter,
        Optional<Mount> mount) {
    /** The directory on which some nodes mount the volume. */
    public record Mount(String directory, List<String> nodes) {
        /** Copies the list. */
        public Mount {
            nodes = List.copyOf(nodes);
        }
    }

    /** Copies the list. */
    public VolumeSpec {
        nodes = List.copyOf(nodes);
    }

    /** Creates the description of a mounted volume with the default arbiter. */
    public VolumeSpec(String name, List<String> nodes, String disk, boolean rootDisk, Mount mount) {
        this(name, nodes, disk, rootDisk, Optional.empty(), false, Optional.of(mount));
    }
}
