package io.aplomb.storage.volume;

import io.aplomb.base.Check;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A volume as Gluster defines it. Immutable.
 *
 * @param id the volume's UUID
 * @param replicas the number of bricks in each replica set, including an arbiter
 * @param bricks all bricks, one replica set after the other
 * @param options the options that do not have their default values
 */
public record Definition(
        String id, boolean started, int replicas, List<Brick> bricks, Map<String, String> options) {
    /** Copies the collections. */
    public Definition {
        Check.argument(replicas > 0 && bricks.size() % replicas == 0, "incomplete replica set");
        bricks = List.copyOf(bricks);
        options = Map.copyOf(options);
    }

    /** Returns the groups of bricks that hold the same files. */
    public List<List<Brick>> sets() {
        return IntStream.range(0, bricks.size() / replicas)
                .mapToObj(set -> bricks.subList(set * replicas, (set + 1) * replicas))
                .toList();
    }

    /** Returns the replica set that contains one of the {@link #bricks}. */
    public List<Brick> setOf(Brick brick) {
        return sets().get(bricks.indexOf(brick) / replicas);
    }

    /** Returns whether the last brick of each set is an arbiter. */
    public boolean hasArbiter() {
        return bricks.stream().anyMatch(Brick::arbiter);
    }

    /** Returns whether a self-heal daemon runs on each server, and is connected to each brick. */
    public boolean healsItself() {
        return replicas > 1 && isOn("cluster.self-heal-daemon", "on");
    }

    /** Returns whether the bricks accept only TLS connections with a trusted certificate. */
    public boolean requiresTls() {
        return Safety.TLS_OPTIONS.keySet().stream().allMatch(option -> isOn(option, "off"));
    }

    boolean isOn(String option, String byDefault) {
        return !Set.of("off", "disable", "no", "false", "0")
                .contains(options.getOrDefault(option, byDefault));
    }

    /**
     * Returns whether clients accept writes while some bricks of a set are available, under the
     * option {@code cluster.quorum-type}.
     */
    boolean hasQuorum(List<Brick> set, Predicate<Brick> available) {
        long count = set.stream().filter(available).count();
        return switch (quorumType()) {
            case "none" -> count > 0;
            case "fixed" -> count >= Math.max(1, quorumCount());
            default ->
                    2 * count > replicas
                            || (2 * count == replicas && available.test(set.getFirst()));
        };
    }

    /** Returns whether both sides of a partition could accept writes. */
    boolean allowsTwoWriters() {
        return replicas > 1
                && (quorumType().equals("none")
                        || (quorumType().equals("fixed") && 2 * quorumCount() <= replicas));
    }

    private String quorumType() {
        return options.getOrDefault("cluster.quorum-type", replicas > 2 ? "auto" : "none");
    }

    private int quorumCount() {
        return Integer.parseInt(options.getOrDefault("cluster.quorum-count", "0"));
    }
}
