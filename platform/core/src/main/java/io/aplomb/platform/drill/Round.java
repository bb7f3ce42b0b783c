package io.aplomb.platform.drill;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * One round of a random drill. Its times are in milliseconds since its start, and every fault
 * begins before the first repair. Immutable.
 *
 * @param condition what the application does meanwhile
 * @param task what the administrator is doing meanwhile
 * @param faults in the order of their times
 * @param repairsMs the time at which all faults of a machine end, for every machine
 * @param healMs the time at which the faults of the network end
 * @param holdMs the least time for which all faults stay while the drill waits for the service,
 *     which postpones the repairs; 0 if it does not wait
 */
public record Round(
        int number,
        Optional<Condition> condition,
        Optional<Task> task,
        List<Timed> faults,
        Map<String, Long> repairsMs,
        long healMs,
        long holdMs) {
    /** Copies the collections. */
    public Round {
        faults = List.copyOf(faults);
        repairsMs = Map.copyOf(repairsMs);
    }

    /** A fault, and the time at which it begins. */
    public record Timed(long atMs, Injection fault) {}

    /**
     * A command of the administrator.
     *
     * @param machine the node on which it runs
     * @param subject the backup job, the replaced machine or the new primary; otherwise empty
     */
    public record Task(Kind kind, String machine, String subject) {
        /** The kinds of commands. */
        public enum Kind {
            /** A new release is rolled out. */
            APPLY,
            /** A backup is made. */
            BACKUP,
            /** A machine loses its disk before the round, and is replaced. */
            REPLACEMENT,
            /** The database's primary moves. */
            SWITCHOVER
        }

        /** Returns the fault that the command is to end, if there is one. */
        public Optional<Injection> fault() {
            return kind == Kind.REPLACEMENT
                    ? Optional.of(new Injection(Injection.Kind.POWER, subject))
                    : Optional.empty();
        }

        /** Returns what happens, as a noun. */
        public String description() {
            return switch (kind) {
                case APPLY -> "apply on " + machine;
                case BACKUP -> "the backup '%s'".formatted(subject);
                case REPLACEMENT -> "the replacement of " + subject;
                case SWITCHOVER -> "a switchover to " + subject;
            };
        }
    }

    /** Returns what happens, in the imperative. */
    public String description() {
        return "round %d: %s%s%s"
                .formatted(
                        number,
                        faults.stream()
                                .map(each -> each.fault().description())
                                .collect(Collectors.joining(", ")),
                        task.map(each -> ", during " + each.description())
                                .orElse(holdMs > 0 ? ", lasting" : ""),
                        condition.map(each -> ", under " + each.label()).orElse(""));
    }
}
