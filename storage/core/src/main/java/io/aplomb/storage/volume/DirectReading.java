package io.aplomb.storage.volume;

import java.util.List;
import java.util.Optional;

/**
 * The conditions under which the files of a volume may be read from a brick instead of a mount.
 *
 * <p>A change is acknowledged by a quorum, whose bricks record which others have missed it. Any two
 * quorums share a brick. A brick therefore has every acknowledged change if a quorum is online, and
 * none of its bricks has such a record for it.
 */
public final class DirectReading {
    private DirectReading() {}

    /** Returns a node's brick if that is meant to hold every file of the volume in one piece. */
    public static Optional<Brick> wholeCopy(Volume volume, String node) {
        Definition definition = volume.definition();
        return definition.sets().size() == 1
                        && !definition.isOn("features.shard", "off")
                        && !definition.allowsTwoWriters()
                ? volume.bricksOn(node).stream().filter(each -> !each.arbiter()).findFirst()
                : Optional.empty();
    }

    /**
     * Returns whether the reports allow a brick to be read, provided that none of the {@link
     * #withRecords} has a record for it.
     */
    public static boolean isCandidate(Volume volume, Brick brick) {
        List<Brick> set = volume.definition().setOf(brick);
        BrickReport own = volume.report(brick);
        List<BrickReport> others = otherOnline(volume, brick).stream().map(volume::report).toList();
        // A comparison finds the losses of which Gluster has no record.
        boolean awaitsComparison =
                volume.isComplete()
                        && others.stream()
                                .anyMatch(each -> each.comparison() == BrickReport.Comparison.DUE);
        // A brick that lists heals has changes to give. One that lists none may lack them.
        boolean mayBeBehind =
                !own.mayHaveChanges() && others.stream().anyMatch(BrickReport::mayHaveChanges);
        return own.isOnline()
                && volume.definition().hasQuorum(set, each -> volume.report(each).isOnline())
                && !awaitsComparison
                && !mayBeBehind;
    }

    /** Returns the other online bricks that have recorded changes which some brick has missed. */
    public static List<Brick> withRecords(Volume volume, Brick brick) {
        return otherOnline(volume, brick).stream()
                .filter(each -> volume.report(each).heals().pending() > 0)
                .toList();
    }

    private static List<Brick> otherOnline(Volume volume, Brick brick) {
        return volume.definition().setOf(brick).stream()
                .filter(each -> !each.equals(brick) && volume.report(each).isOnline())
                .toList();
    }
}
