package io.aplomb.storage.volume;

/**
 * A request to give the bricks of one node to another, or to a clean machine or disk under the same
 * name. Immutable.
 *
 * @param former the node that has had the bricks; it may be dead, or no longer a member. It is
 *     empty if a volume of fewer than three bricks gains one
 * @param node the node that gets them. A witness gets an arbiter, and any other node a copy
 * @param disk the directory on which it has mounted its disk, for a copy that replaces an arbiter
 * @param rootDisk whether that may be on the root file system
 */
public record ServerChange(String former, String node, String disk, boolean rootDisk) {
    /** Returns whether the volume gains a brick, and gives none up. */
    public boolean isAddition() {
        return former.isEmpty();
    }
}
