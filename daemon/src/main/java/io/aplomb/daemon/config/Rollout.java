package io.aplomb.daemon.config;

import io.aplomb.api.platform.ActionOutcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Applies one change to all its targets or to none. All targets first validate the text; then each
 * activates it in turn, the next only after the previous one has reloaded; finally all commit it.
 * Single-use and not thread-safe.
 */
final class Rollout {

    /**
     * The latest time to commit. It ensures that no machine rolls back on its timeout while others
     * commit.
     */
    private static final long COMMIT_DEADLINE_MS = FileDocument.TIME_TO_CONFIRM.toMillis() / 2;

    /** Commit attempts for a machine that does not respond. */
    private static final int COMMIT_ATTEMPTS = 3;

    private final List<Target> targets;
    private final ConfigChange change;
    private final LongSupplier clockMs;

    /** The targets on which the change may be active and must be committed or rolled back. */
    private final List<Target> prepared = new ArrayList<>();

    /**
     * The version expected on each target, so that no text is replaced that the user has not seen.
     */
    private final Map<Target, Integer> expected = new HashMap<>();

    private final List<String> warnings = new ArrayList<>();

    /** A document on a machine. */
    record Target(MachineDocuments machine, String document) {
        String name() {
            return machine.name();
        }
    }

    /**
     * @param change its base version refers to the first target
     * @param clockMs a monotonic clock
     */
    Rollout(List<Target> targets, ConfigChange change, LongSupplier clockMs) {
        this.targets = List.copyOf(targets);
        this.change = change;
        this.clockMs = clockMs;
    }

    ActionOutcome run() {
        Optional<String> refusal = refusal();
        if (refusal.isPresent()) {
            return new ActionOutcome(false, refusal.get());
        }
        long startMs = clockMs.getAsLong();
        for (Target target : targets) {
            Optional<String> error = begin(target);
            if (error.isPresent()) {
                return rollBack(target.name() + ": " + error.get());
            }
        }
        return clockMs.getAsLong() - startMs > COMMIT_DEADLINE_MS
                ? rollBack("It took too long to reload all machines.")
                : commitAll();
    }

    /** Validates the text on all targets and returns their objections; empty if all accept it. */
    private Optional<String> refusal() {
        List<String> refusals = new ArrayList<>();
        for (Target target : targets) {
            try {
                expected.put(target, expected(target));
                ActionOutcome outcome = target.machine().check(target.document(), change.text());
                if (!outcome.done()) {
                    refusals.add(target.name() + " refuses it:\n" + outcome.text());
                }
            } catch (IOException unreachable) {
                refusals.add(target.name() + ": " + unreachable.getMessage());
            }
        }
        return refusals.isEmpty()
                ? Optional.empty()
                : Optional.of("Nothing was changed. " + String.join("\n", refusals));
    }

    /** Activates the text on a target. Returns the error, or empty on success. */
    private Optional<String> begin(Target target) {
        try {
            ConfigChange targetChange =
                    change.withBaseVersion(expected.getOrDefault(target, change.seen()));
            // Record it first: if the response is lost, the change may still be active.
            prepared.add(target);
            PrepareResult result = target.machine().begin(target.document(), targetChange);
            if (!result.pending()) {
                prepared.remove(target);
            }
            if (!result.done()) {
                return Optional.of(result.text());
            }
            if (!result.text().isEmpty() && !warnings.contains(result.text())) {
                warnings.add(result.text());
            }
            return Optional.empty();
        } catch (IOException unreachable) {
            return Optional.of(String.valueOf(unreachable.getMessage()));
        }
    }

    private int expected(Target target) throws IOException {
        Target first = targets.getFirst();
        if (change.seen() == ConfigChange.ANY_VERSION || target.equals(first)) {
            return change.seen();
        }
        int current = newest(target);
        String targetText = target.machine().text(target.document(), Optional.of(current));
        // If the first target has changed in the meantime, it will refuse the change and name the
        // author.
        if (newest(first) != change.seen()
                || targetText.equals(change.text())
                || targetText.equals(
                        first.machine().text(first.document(), Optional.of(change.seen())))) {
            return current;
        }
        throw new IOException(
                "it has another text than %s had; change it separately, so that you see what you"
                                .formatted(first.name())
                        + " replace");
    }

    private static int newest(Target target) throws IOException {
        return target.machine().versions(target.document()).getFirst().number();
    }

    private ActionOutcome rollBack(String reason) {
        List<String> lines = new ArrayList<>(List.of("Nothing was changed. " + reason));
        for (Target target : prepared.reversed()) {
            try {
                ActionOutcome _ = target.machine().end(target.document(), change.id(), false);
            } catch (IOException unreachable) {
                lines.add(
                        "%s does not answer; if it has taken the change, it takes it back by itself"
                                        .formatted(target.name())
                                + " within a minute.");
            }
        }
        return new ActionOutcome(false, String.join("\n", lines));
    }

    private ActionOutcome commitAll() {
        List<String> lines = new ArrayList<>();
        for (Target target : prepared) {
            commit(target).ifPresent(lines::add);
        }
        boolean done = lines.isEmpty();
        if (done) {
            lines.add(
                    "In force on "
                            + String.join(", ", targets.stream().map(Target::name).toList())
                            + ".");
        }
        lines.addAll(warnings);
        return new ActionOutcome(done, String.join("\n", lines));
    }

    /** Commits the change on a target. Returns the error, or empty on success. */
    private Optional<String> commit(Target target) {
        String reason = "";
        for (int i = 0; i < COMMIT_ATTEMPTS; i++) {
            try {
                ActionOutcome outcome = target.machine().end(target.document(), change.id(), true);
                return outcome.done()
                        ? Optional.empty()
                        : Optional.of(target.name() + ": " + outcome.text());
            } catch (IOException unreachable) {
                reason = String.valueOf(unreachable.getMessage());
            }
        }
        return Optional.of(
                ("%s no longer responds, and rolls the change back by itself within a"
                                        + " minute, while the")
                                .formatted(target.name())
                        + " others have it: "
                        + reason);
    }
}
