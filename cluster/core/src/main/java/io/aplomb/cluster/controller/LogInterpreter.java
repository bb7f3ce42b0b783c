package io.aplomb.cluster.controller;

import io.aplomb.cluster.controller.proto.CommandProto;
import org.jspecify.annotations.Nullable;

/**
 * Applies encoded log entries and snapshots so that builds with different version ranges either
 * reach the same state or stop. Pure.
 *
 * <p>Every entry states the cluster version that it requires. If that is above the committed
 * version, every node refuses the entry, whether it knows the command or not. Otherwise the entry
 * must be applied, and a node that cannot decode it must not continue.
 */
public final class LogInterpreter {
    private final VersionRange supported;

    /** Creates the interpreter of a build that supports the given versions. */
    public LogInterpreter(VersionRange supported) {
        this.supported = supported;
    }

    /**
     * The effect of an entry.
     *
     * @param entry the decoded entry; null if it was refused and this build cannot decode it
     */
    public record Outcome(ClusterState state, Reply reply, CommandCodec.@Nullable Entry entry) {}

    /**
     * Applies a committed entry.
     *
     * @throws IncompatibleVersionException if this build cannot determine the entry's effect, or
     *     does not support the cluster version after it
     */
    public Outcome apply(ClusterState state, byte[] bytes) {
        CommandProto.Entry parsed;
        CommandCodec.Entry entry;
        try {
            parsed = RecordCodec.parse(CommandProto.Entry.parser(), bytes);
            if (parsed.getRequiredVersion() > state.clusterVersion().number()) {
                return refusedAsTooNew(state, parsed);
            }
            entry = CommandCodec.decodeEntry(parsed);
        } catch (IllegalArgumentException unknown) {
            throw undecodable("a committed log entry", unknown);
        }
        StateMachine.Applied applied = StateMachine.apply(state, entry.command(), entry.atMs());
        supported.require(applied.state().clusterVersion().number());
        return new Outcome(applied.state(), applied.reply(), entry);
    }

    /**
     * Returns the state that a snapshot contains.
     *
     * @throws IncompatibleVersionException if this build does not support its cluster version or
     *     cannot decode it
     */
    public ClusterState restore(byte[] snapshot) {
        try {
            return StateCodec.decode(snapshot, supported);
        } catch (IllegalArgumentException unknown) {
            throw undecodable("a snapshot", unknown);
        }
    }

    private static Outcome refusedAsTooNew(ClusterState state, CommandProto.Entry parsed) {
        Reply reply =
                new Reply.Refused(
                        "this change requires cluster version %d, and the cluster has version %d; upgrade all nodes first"
                                .formatted(
                                        parsed.getRequiredVersion(),
                                        state.clusterVersion().number()));
        try {
            return new Outcome(state, reply, CommandCodec.decodeEntry(parsed));
        } catch (IllegalArgumentException unknown) {
            return new Outcome(state, reply, null);
        }
    }

    private IncompatibleVersionException undecodable(String what, IllegalArgumentException cause) {
        return new IncompatibleVersionException(
                "this build of Aplomb, which supports cluster %s, cannot decode %s (%s); install the release that the other nodes run"
                        .formatted(supported, what, cause.getMessage()));
    }
}
