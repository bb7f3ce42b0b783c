package io.aplomb.cluster.document;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The progress of one change. It holds everything that is needed to continue, so a rollout does not
 * depend on the command that began it, or on a leader. Immutable.
 *
 * <pre>
 *  CHECK --all accept--> ACTIVATE --the last is healthy--> COMMITTED
 *    |                      | one fails
 *    | one refuses          v
 *    |                    REVERT --all have reported--> ABORTED
 *    '-----------------------------------------------------^
 * </pre>
 *
 * @param waiting the machines that have yet to report in this phase, in order
 * @param messages warnings, and the reasons for a failure
 */
public record Rollout(Change change, Phase phase, List<String> waiting, List<String> messages) {
    /** The time that a machine has for a step, in addition to watching its health. */
    public static final long STEP_TIMEOUT_MS = 60_000;

    /** The phases of a rollout. */
    public enum Phase {
        /** All machines validate the new text. */
        CHECK,
        /** One machine at a time installs the new text, reloads and watches its health. */
        ACTIVATE,
        /** The machines that may have the new text restore the current version. */
        REVERT,
        /** The change has become the current version. */
        COMMITTED,
        /** The change was not made. */
        ABORTED
    }

    /**
     * A requested change.
     *
     * @param id unique per change
     * @param revision the next version, with the texts of the machines that change
     * @param machines the machines that take part, in order. The others that have a text in {@code
     *     revision} are away, and catch up later
     * @param force whether a locally modified file is replaced
     * @param watchMs how long each machine watches its health after the reload
     */
    public record Change(
            String id, Revision revision, List<String> machines, boolean force, long watchMs) {
        /** Copies the list. */
        public Change {
            machines = List.copyOf(machines);
        }
    }

    /** Copies the lists. */
    public Rollout {
        waiting = List.copyOf(waiting);
        messages = List.copyOf(messages);
    }

    static Rollout begun(Change change) {
        return new Rollout(change, Phase.CHECK, change.machines(), List.of());
    }

    /** Returns whether the change is committed or aborted. */
    public boolean isFinished() {
        return phase == Phase.COMMITTED || phase == Phase.ABORTED;
    }

    /** Returns the machines that must act now. */
    public List<String> awaited() {
        return phase == Phase.ACTIVATE ? waiting.subList(0, 1) : waiting;
    }

    /** Returns the machines that must have the new text now, although it is not committed. */
    List<String> activated() {
        List<String> all = change.machines();
        return phase == Phase.ACTIVATE
                ? all.subList(0, all.size() - waiting.size() + 1)
                : List.of();
    }

    /** Returns the report of a machine about its step in this phase. */
    public DocumentCommand.Report report(String machine, boolean succeeded, String message) {
        return new DocumentCommand.Report(change.id(), phase, machine, succeeded, message);
    }

    /**
     * Returns the failures that the leader reports for awaited machines that cannot report.
     *
     * @param unchangedMs how long the leader has seen this rollout without progress
     */
    public List<DocumentCommand.Report> overdue(Predicate<String> isOnline, long unchangedMs) {
        boolean expired = unchangedMs > STEP_TIMEOUT_MS + change.watchMs();
        String consequence =
                phase == Phase.REVERT ? "; it restores its file when it responds again" : "";
        return awaited().stream()
                .filter(machine -> expired || !isOnline.test(machine))
                .map(machine -> report(machine, false, "does not respond" + consequence))
                .toList();
    }

    /** Returns whether the report is about a step that is awaited. */
    boolean expects(DocumentCommand.Report report) {
        return report.change().equals(change.id())
                && report.phase() == phase
                && awaited().contains(report.machine());
    }

    /** Returns the rollout after a report that it {@link #expects}. */
    Rollout after(DocumentCommand.Report report) {
        List<String> rest = new ArrayList<>(waiting);
        rest.remove(report.machine());
        List<String> all = new ArrayList<>(messages);
        if (!report.message().isEmpty()) {
            all.add(report.machine() + ": " + report.message());
        }
        if (!report.succeeded() && phase != Phase.REVERT) {
            Phase next = phase == Phase.CHECK ? Phase.ABORTED : Phase.REVERT;
            return new Rollout(change, next, activated(), all);
        }
        if (!rest.isEmpty()) {
            return new Rollout(change, phase, rest, all);
        }
        return switch (phase) {
            case CHECK -> new Rollout(change, Phase.ACTIVATE, change.machines(), all);
            case ACTIVATE -> new Rollout(change, Phase.COMMITTED, rest, all);
            case REVERT -> new Rollout(change, Phase.ABORTED, rest, all);
            case COMMITTED, ABORTED -> throw new IllegalStateException("the rollout is finished");
        };
    }
}
