package io.aplomb.cluster.controller;

import java.util.List;
import java.util.Objects;

/** Describes committed commands as events for operators. Pure. */
final class CommandEvents {
    private static final int NOT_RUNNING = 7;

    private CommandEvents() {}

    /**
     * Returns the events of an accepted command.
     *
     * @param now the time to give them
     */
    static List<Effect.Report> of(
            Command command, ClusterState before, ClusterState after, Now now) {
        return switch (command) {
            case Command.NodeUp up -> one(ClusterEvent.Kind.NODE_UP, up.node(), "is online", now);
            case Command.ResumeSession resume ->
                    one(
                            ClusterEvent.Kind.NODE_RESUMED,
                            resume.node(),
                            "has a new daemon, which adopted its resources",
                            now);
            case Command.RevokeSession revoke when revoke.revoked() ->
                    one(ClusterEvent.Kind.NODE_SUSPECT, revoke.node(), "is believed lost", now);
            case Command.NodeDown down -> nodeDown(down, before, after, now);
            case Command.BecomeLeader became ->
                    one(ClusterEvent.Kind.LEADER, became.node(), "leads", now);
            case Command.RecordFencing record -> List.of(fencing(record.fencing(), now));
            case Command.ChangeMembership _ ->
                    one(ClusterEvent.Kind.MEMBERSHIP, "", "the cluster membership changed", now);
            case Command.ReplaceConfiguration replace ->
                    one(
                            ClusterEvent.Kind.CONFIGURATION,
                            "",
                            replace.author() + ": " + replace.comment(),
                            now);
            case Command.RecordResults results ->
                    results.results().stream()
                            .filter(result -> result.status() != OperationResult.Status.CANCELLED)
                            .map(result -> result(results.node(), result, now))
                            .toList();
            default -> List.of();
        };
    }

    private static List<Effect.Report> one(
            ClusterEvent.Kind kind, String node, String text, Now now) {
        return List.of(Effect.Report.of(kind, node, text, now));
    }

    private static List<Effect.Report> nodeDown(
            Command.NodeDown down, ClusterState before, ClusterState after, Now now) {
        String node = down.node();
        ClusterEvent.Kind kind =
                down.clean() ? ClusterEvent.Kind.NODE_LEFT : ClusterEvent.Kind.NODE_LOST;
        Effect.Report left = Effect.Report.of(kind, node, down.cause(), now);
        UnguardedResources unguarded = UnguardedResources.of(after);
        // The resources of a node that freezes wait for its fencing, which is no news.
        boolean wereUnmanaged =
                !Objects.requireNonNull(before.session(node)).terms().unguarded().isEmpty();
        return wereUnmanaged
                ? List.of(
                        left,
                        Effect.Report.of(
                                ClusterEvent.Kind.DEGRADED, node, unguarded.explain(node), now))
                : List.of(left);
    }

    private static Effect.Report fencing(FencingRecord fencing, Now now) {
        return Effect.Report.of(
                fencing.succeeded() ? ClusterEvent.Kind.FENCED : ClusterEvent.Kind.FENCING_FAILED,
                fencing.target(),
                fencing.action()
                        + " by "
                        + fencing.device()
                        + (fencing.detail().isEmpty() ? "" : ": " + fencing.detail()),
                now);
    }

    private static Effect.Report result(String node, OperationResult result, Now now) {
        OperationRequest request = result.request();
        boolean expected = result.succeeded() || (request.isProbe() && result.rc() == NOT_RUNNING);
        String text =
                "%s: rc %d in %d ms%s"
                        .formatted(
                                request.key(),
                                result.rc(),
                                result.executedMs(),
                                result.exitReason().isEmpty() ? "" : ": " + result.exitReason());
        return new Effect.Report(
                new ClusterEvent(
                        expected ? ClusterEvent.Kind.OPERATION : ClusterEvent.Kind.OPERATION_FAILED,
                        now.wallMs(),
                        now.monotonicNs(),
                        node,
                        request.resource(),
                        text));
    }
}
