package io.aplomb.storage.volume;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The conditions under which bricks are filled directly, which is much faster than through Gluster.
 * docs/internals/storage.md has the methods and their safety arguments.
 */
public final class Filling {
    /** With this option, a brick records the names that another has missed. */
    public static final String NAME_RECORDS = "cluster.granular-entry-heal";

    private Filling() {}

    /** Returns why a brick that Gluster has just created must not be stopped to be filled. */
    public static Optional<String> objection(Volume volume, Brick brick) {
        Definition definition = volume.definition();
        List<Brick> others = others(volume, brick);
        if (!definition.isOn(NAME_RECORDS, "off")) {
            return Optional.of("the option %s is off".formatted(NAME_RECORDS));
        }
        if (definition.allowsTwoWriters()
                || !definition.hasQuorum(definition.setOf(brick), others::contains)) {
            return Optional.of("the other bricks have no quorum of their own");
        }
        return others.stream()
                .filter(each -> !volume.report(each).isOnline())
                .findFirst()
                .map(each -> "the brick on %s is not online".formatted(volume.node(each)));
    }

    /** Returns the other bricks of a brick's set. */
    public static List<Brick> others(Volume volume, Brick brick) {
        return volume.definition().setOf(brick).stream()
                .filter(each -> !each.equals(brick))
                .toList();
    }

    /**
     * Returns whether the same new files can be written directly to all bricks.
     *
     * @param sizeBytes the space for their contents
     * @param namesBytes the space for their names and attributes
     */
    public static boolean canSeed(Volume volume, long sizeBytes, long namesBytes) {
        Definition definition = volume.definition();
        return definition.sets().size() == 1
                && !definition.isOn("features.shard", "off")
                && !definition.isOn("features.quota", "off")
                && volume.isComplete()
                && definition.bricks().stream()
                        .allMatch(each ->
                                volume.report(each).space().freeBytes()
                                        > namesBytes + (each.arbiter() ? 0 : sizeBytes));
    }

    /** Returns whether clients get errors that would end if a stopped brick were online. */
    public static boolean isNeededForQuorum(Volume volume, Brick brick) {
        Definition definition = volume.definition();
        List<Brick> set = definition.setOf(brick);
        Predicate<Brick> online = each -> volume.report(each).isOnline();
        return !definition.hasQuorum(set, online)
                && definition.hasQuorum(set, online.or(brick::equals))
                && set.stream().anyMatch(online.and(each -> !each.arbiter()));
    }
}
