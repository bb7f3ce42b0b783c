package io.aplomb.cluster.controller;

import static io.aplomb.base.time.TimeUnits.NS_PER_MS;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The commands that the leader has submitted and that are not yet applied. Not thread-safe. */
final class InFlightCommands {

    /** Time after which an in-flight command is resubmitted. */
    private static final long RESUBMIT_NS = 5_000 * NS_PER_MS;

    /** Time after which a command that is known not to be committed is resubmitted. */
    private static final long RETRY_NS = 100 * NS_PER_MS;

    private final Map<Command, Long> submittedNs = new LinkedHashMap<>();

    boolean isEmpty() {
        return submittedNs.isEmpty();
    }

    void clear() {
        submittedNs.clear();
    }

    /** Submits a command unless the same one is in flight. */
    void submit(Command command, Now now, List<Effect> effects) {
        if (submittedNs.keySet().stream().noneMatch(other -> isSame(other, command))) {
            submittedNs.put(command, now.monotonicNs());
            effects.add(new Effect.Submit(command));
        }
    }

    void applied(Command command) {
        submittedNs.remove(command);
    }

    void notCommitted(Command command, Now now) {
        submittedNs.replace(command, now.monotonicNs() - RESUBMIT_NS + RETRY_NS);
    }

    /**
     * Handles commands that have been in flight too long. Those that a step waits for are
     * resubmitted; the others are dropped, and are submitted again if still needed.
     *
     * @param inTransition whether any transition is in progress
     */
    void resubmitStale(boolean inTransition, Now now, List<Effect> effects) {
        var all = submittedNs.entrySet().iterator();
        while (all.hasNext()) {
            Map.Entry<Command, Long> each = all.next();
            if (now.monotonicNs() - each.getValue() <= RESUBMIT_NS) {
                continue;
            }
            if (inTransition && isAwaitedByStep(each.getKey())) {
                each.setValue(now.monotonicNs());
                effects.add(new Effect.Submit(each.getKey()));
            } else {
                all.remove();
            }
        }
    }

    private static boolean isAwaitedByStep(Command command) {
        return command instanceof Command.DispatchOperations
                || command instanceof Command.BeginFencing
                || command instanceof Command.RecordFencing
                || command instanceof Command.ClearFailures
                || command instanceof Command.ForgetResource
                || (command instanceof Command.NodeDown down && down.clean());
    }

    /** Returns whether two commands are equal, ignoring their timestamps. */
    private static boolean isSame(Command one, Command other) {
        return switch (one) {
            case Command.NodeDown down ->
                    other instanceof Command.NodeDown same
                            && same.node().equals(down.node())
                            && same.session() == down.session()
                            && same.clean() == down.clean()
                            && same.revocation() == down.revocation();
            case Command.ExpireOperation expire ->
                    other instanceof Command.ExpireOperation same
                            && same.request().id().equals(expire.request().id());
            default -> one.equals(other);
        };
    }
}
