package io.aplomb.storage.volume;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The settings that keep a volume's copies from diverging, and the checks before risky actions. */
public final class Safety {
    /**
     * How long clients wait for a silent brick. Gluster's default stops them for 42 s. A shorter
     * time would drop a brick that has only paused, which then needs a heal.
     */
    static final int PING_TIMEOUT_S = 5;

    /** Longer than this, web requests time out while they wait for a dead server. */
    static final int MAX_PING_TIMEOUT_S = 10;

    /** The options for TLS between clients and bricks. Both read them only when they start. */
    public static final Map<String, String> TLS_OPTIONS =
            Map.of("client.ssl", "on", "server.ssl", "on");

    /**
     * The option that leaves the check of permissions to the kernel of each client, which makes it
     * anyway. A brick knows no user namespaces, and would refuse root of a container its own files.
     * Bricks read it only when they start.
     */
    public static final Map<String, String> CLIENT_PERMISSIONS = Map.of("features.acl", "off");

    static final String PING_TIMEOUT = "network.ping-timeout";
    static final String FAVORITE_CHILD = "cluster.favorite-child-policy";

    /**
     * The client's cache of writes. It reports a failed write once, to the first process that
     * closes or syncs the file. If that is a child with an inherited descriptor, the writer's own
     * {@code fsync} succeeds although the data is lost.
     */
    static final String WRITE_BEHIND = "performance.write-behind";

    /**
     * A brick forgets the locks of a client that it loses. With this option, the client does not
     * reopen a locked file there, so the holder gets errors before anybody else can get its lock.
     */
    static final String STRICT_LOCKS = "client.strict-locks";

    /**
     * The options with which a client sees the changes of another. By default, it keeps attributes
     * and small files for a second, and delays an open. It then fails to open a file that has been
     * replaced, and reads former contents although it holds the file's lock. The bricks invalidate
     * the kernel's own caches, for the mounts that use them.
     */
    static final Map<String, String> COHERENCE_OPTIONS =
            Map.of(
                    "performance.md-cache-timeout", "0",
                    "performance.open-behind", "off",
                    "performance.quick-read", "off",
                    "features.cache-invalidation", "on",
                    "performance.cache-invalidation", "on",
                    "performance.global-cache-invalidation", "on");

    private Safety() {}

    /** Returns the options that a volume lacks, with their safe values. */
    public static Map<String, String> missingOptions(Definition volume) {
        Map<String, String> missing = new TreeMap<>();
        int timeoutS = pingTimeoutS(volume);
        if (timeoutS == 0 || timeoutS > MAX_PING_TIMEOUT_S) {
            missing.put(PING_TIMEOUT, Integer.toString(PING_TIMEOUT_S));
        }
        if (volume.allowsTwoWriters()) {
            missing.put("cluster.quorum-type", "auto");
        }
        if (!volume.options().getOrDefault(FAVORITE_CHILD, "none").equals("none")) {
            missing.put(FAVORITE_CHILD, "none");
        }
        if (volume.replicas() > 1 && !volume.healsItself()) {
            missing.put("cluster.self-heal-daemon", "on");
        }
        if (volume.isOn(WRITE_BEHIND, "on")) {
            missing.put(WRITE_BEHIND, "off");
        }
        if (!volume.isOn(STRICT_LOCKS, "off")) {
            missing.put(STRICT_LOCKS, "on");
        }
        COHERENCE_OPTIONS.forEach((option, value) -> {
            if (!value.equals(volume.options().get(option))) {
                missing.put(option, value);
            }
        });
        return missing;
    }

    /**
     * Returns the missing options that the servers set by themselves, so that a volume gets those
     * of a later release. They leave a value that an administrator has set. They also leave a
     * volume that has been adopted without {@code --fix}, which Gluster's long ping timeout shows.
     */
    public static Map<String, String> automaticOptions(Definition volume) {
        Map<String, String> missing = new TreeMap<>(missingOptions(volume));
        if (missing.containsKey(PING_TIMEOUT)) {
            return Map.of();
        }
        missing.keySet().removeAll(volume.options().keySet());
        return Collections.unmodifiableMap(missing);
    }

    /**
     * Returns whether a node that shuts down must wait, because its brick has changes that another
     * lacks, and a heal is under way. A heal needs all bricks of the set to end.
     */
    public static boolean mustAwaitHeal(Volume volume, String node) {
        return volume.definition().started()
                && volume.bricksOn(node).stream()
                        .filter(own -> !own.arbiter() && volume.report(own).mayHaveChanges())
                        .map(volume.definition()::setOf)
                        .anyMatch(
                                set -> set.stream().map(volume::report).allMatch(Safety::canHeal));
    }

    private static boolean canHeal(BrickReport report) {
        return report.isOnline() && !report.heals().areBlocked();
    }

    /**
     * Returns whether a rebalance can delete files, as it does in GlusterFS 11.0. Source: Gluster's
     * issue 4148.
     *
     * @param version the output of {@code gluster --version}
     */
    public static boolean hasUnsafeRebalance(String version) {
        return Pattern.compile("(?m)^glusterfs 11\\.0(?!\\d)").matcher(version).find();
    }

    /** Returns the time for which clients wait for a silent brick; 0 means for ever. */
    static int pingTimeoutS(Definition volume) {
        Matcher time =
                Pattern.compile("(\\d{1,6})(m?).*")
                        .matcher(volume.options().getOrDefault(PING_TIMEOUT, "42"));
        return time.matches()
                ? Integer.parseInt(time.group(1)) * (time.group(2).isEmpty() ? 1 : 60)
                : 0;
    }

    /**
     * Returns why some nodes must not be taken out of service now; nothing if they may.
     *
     * @param resting the nodes that are already out of service, and may go down at any time
     */
    public static List<String> objectionsToStop(
            Volume volume, Set<String> leaving, Set<String> resting) {
        Predicate<Brick> online = each -> volume.report(each).isOnline();
        // A running brick with a faulty disk can still have the only good copy.
        Predicate<Brick> leaves =
                each ->
                        volume.report(each).state() == BrickState.ONLINE
                                && leaving.contains(volume.node(each));
        Predicate<Brick> stays =
                online.and(leaves.negate()).and(each -> !resting.contains(volume.node(each)));
        List<String> found = new ArrayList<>();
        for (List<Brick> set : volume.definition().sets()) {
            for (Brick brick : set.stream().filter(leaves).toList()) {
                objection(volume, brick, stays).ifPresent(found::add);
            }
        }
        return found.stream().distinct().toList();
    }

    /**
     * Returns why some nodes must not be removed although their bricks are offline: the copies that
     * are online lack changes. {@link #objectionsToStop} covers the bricks that are online.
     */
    public static List<String> objectionsToForget(Volume volume, Set<String> leaving) {
        return volume.definition().bricks().stream()
                .filter(brick -> leaving.contains(volume.node(brick)))
                .filter(brick -> !brick.arbiter() && !volume.report(brick).isOnline())
                .filter(brick -> volume.lacksCurrentCopy(volume.definition().setOf(brick)))
                .map(brick ->
                        "%s has the only good copy of volume %s: the others lack its latest changes"
                                .formatted(volume.node(brick), volume.name()))
                .distinct()
                .toList();
    }

    private static Optional<String> objection(Volume volume, Brick brick, Predicate<Brick> stays) {
        List<Brick> set = volume.definition().setOf(brick);
        List<Brick> copies = set.stream().filter(stays).filter(each -> !each.arbiter()).toList();
        String only =
                "%s has the only good copy of volume %s"
                        .formatted(volume.node(brick), volume.name());
        long pending = volume.report(brick).displayedHeals();
        if (!brick.arbiter() && copies.isEmpty()) {
            return Optional.of(only + ": no other is in service");
        }
        if (!brick.arbiter() && volume.report(brick).mayHaveChanges()) {
            // A brick that lists heals has changes to give. One that lists none may lack them.
            return Optional.of(
                    copies.stream().noneMatch(each -> volume.report(each).mayHaveChanges())
                            ? only
                                    + ": %s is still catching up (pending heals: %d)"
                                            .formatted(volume.node(copies.getFirst()), pending)
                            : "%s has changes to volume %s that another brick lacks (pending heals: %d)"
                                    .formatted(volume.node(brick), volume.name(), pending));
        }
        return volume.definition().hasQuorum(set, stays)
                ? Optional.empty()
                : Optional.of(
                        "volume %s would lose its quorum without %s"
                                .formatted(volume.name(), volume.node(brick)));
    }

    /**
     * Returns whether clients can use every file without some bricks, according to the last
     * reports: the others have a quorum and a copy, and lack no change.
     *
     * @param reporting selects the nodes whose reports are current
     */
    public static boolean canServeWithout(
            Volume volume, Predicate<Brick> absent, Predicate<String> reporting) {
        return hasQuorumWithout(volume, absent, reporting)
                && volume.definition().bricks().stream()
                        .filter(absent)
                        .allMatch(
                                brick -> brick.arbiter() || !volume.report(brick).mayHaveChanges());
    }

    /** Like {@link #canServeWithout}, whatever changes the absent bricks report. */
    public static boolean hasQuorumWithout(
            Volume volume, Predicate<Brick> absent, Predicate<String> reporting) {
        Predicate<Brick> stays =
                absent.negate()
                        .and(brick ->
                                volume.report(brick).isOnline()
                                        && reporting.test(volume.node(brick)));
        for (Brick brick : volume.definition().bricks().stream().filter(absent).toList()) {
            List<Brick> set = volume.definition().setOf(brick);
            if (!volume.definition().hasQuorum(set, stays)
                    || set.stream().filter(stays).allMatch(Brick::arbiter)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns why the bricks of a node must not be given up, as far as the reports show. Unlike a
     * stop, that is final, so each other brick of their sets must be online.
     *
     * @param volume the volume with current reports
     */
    public static Optional<String> objectionToRemoval(Volume volume, String node) {
        for (Brick leaving : volume.bricksOn(node)) {
            for (Brick other : volume.definition().setOf(leaving)) {
                if (!other.equals(leaving) && !volume.report(other).isOnline()) {
                    return Optional.of(
                            "the brick on %s is not online, so %s may have the only good copy of some files"
                                    .formatted(volume.node(other), node));
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the brick that forbids {@code gluster volume start force}, if there is one. That
     * command starts the offline bricks of all servers, and turns an empty directory into a brick.
     * A bare mount point would then be served from the root disk.
     *
     * @param volume the volume with current reports
     * @param offline the names of the bricks that the command would start
     */
    public static Optional<Brick> obstacleToForcedStart(Volume volume, Set<String> offline) {
        return volume.definition().bricks().stream()
                .filter(each -> offline.contains(each.name()))
                .filter(each ->
                        Set.of(BrickState.EMPTY, BrickState.UNKNOWN)
                                .contains(volume.report(each).state()))
                .findFirst();
    }

    /**
     * Returns why a brick must not be created anew and filled from the others; nothing if it may.
     *
     * @param volume the volume with current reports
     */
    public static Optional<String> objectionToReset(Volume volume, Brick brick) {
        if (!volume.report(brick).state().lacksDisk()) {
            return Optional.of(
                    "it is %s, and not waiting for its disk"
                            .formatted(volume.report(brick).state().label()));
        }
        boolean hasSource =
                volume.definition().setOf(brick).stream()
                        .anyMatch(each -> !each.arbiter() && volume.report(each).isOnline());
        return hasSource ? Optional.empty() : Optional.of("no other copy of its files is online");
    }
}
