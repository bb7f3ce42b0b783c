package io.aplomb.storage.mirror;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The committed state of a one-way copy of a directory. Immutable.
 *
 * @param epoch rises with each change of direction
 * @param receiver the only node that may write to the target, while its session lasts
 * @param allowedDeletions what an administrator has allowed beyond the limit, for one run
 * @param lagging whether the alert about the lag has been sent and still applies
 * @param remote present if one end is at another site
 * @param history the latest events, oldest first
 */
public record Mirror(
        MirrorSettings settings,
        long epoch,
        End source,
        End target,
        MirrorPhase phase,
        Optional<Receiver> receiver,
        long allowedDeletions,
        boolean lagging,
        Optional<Remote> remote,
        List<MirrorEvent> history) {

    /**
     * The end at the other site. The site's ticket then decides the direction and the epoch.
     *
     * @param end its {@linkplain End#number number}
     * @param online its nodes that were online at the last report
     */
    public record Remote(int end, List<String> online) {

        /** Copies the list. */
        public Remote {
            online = List.copyOf(online);
        }
    }

    /** A node, in one session of its membership. */
    public record Receiver(String node, long session) {}

    /** Copies the list. */
    public Mirror {
        history = List.copyOf(history);
    }

    /** Returns a mirror whose first run is still to come. */
    public static Mirror create(MirrorSettings settings, End source, End target, long nowMs) {
        String text = "from %s to %s".formatted(source.label(), target.label());
        return new Mirror(
                settings,
                1,
                source,
                target,
                new MirrorPhase.Rejoining(),
                Optional.empty(),
                0,
                false,
                Optional.empty(),
                List.of(new MirrorEvent(1, nowMs, MirrorEvent.Kind.CREATED, text)));
    }

    /** Returns a copy of a new mirror in which the end with a number is at another site. */
    public Mirror withRemoteEnd(int number) {
        Optional<Remote> end = Optional.of(new Remote(number, List.of()));
        return new Mirror(
                settings,
                epoch,
                source,
                target,
                phase,
                receiver,
                allowedDeletions,
                lagging,
                end,
                history);
    }

    /** Returns whether an end is at another site. */
    public boolean isRemote(End end) {
        return remote.filter(each -> each.end() == end.number()).isPresent();
    }

    /** Returns the ends in this cluster, the source first. */
    public List<End> localEnds() {
        return Stream.of(source, target).filter(each -> !isRemote(each)).toList();
    }

    /** Returns the name, which is also that of the cluster resource. */
    public String name() {
        return settings.name();
    }

    /** Returns the end that a node belongs to. */
    public Optional<End> endOf(String node) {
        return localEnds().stream().filter(each -> each.nodes().contains(node)).findFirst();
    }

    /** Returns the nodes of the ends in this cluster. */
    public List<String> nodes() {
        return localEnds().stream().flatMap(each -> each.nodes().stream()).toList();
    }

    /** Returns whether the direction is about to change, so that no node may be promoted. */
    public boolean isReversing() {
        return phase instanceof MirrorPhase.SwitchingOver
                || phase instanceof MirrorPhase.Drained
                || phase instanceof MirrorPhase.FailingOver;
    }

    /**
     * Returns whether the source is read-only on all its nodes that are online.
     *
     * @param sessions the sessions of the online nodes, by name
     */
    public boolean isFrozen(Map<String, Long> sessions) {
        return phase instanceof MirrorPhase.SwitchingOver switching
                && !switching.frozen().isEmpty()
                && source.nodes().stream()
                        .filter(sessions::containsKey)
                        .allMatch(switching.frozen()::contains);
    }

    /** Returns the receiver, unless its session has ended. */
    public Optional<String> activeReceiver(Map<String, Long> sessions) {
        return receiver.filter(each -> Objects.equals(sessions.get(each.node()), each.session()))
                .map(Receiver::node);
    }
}
