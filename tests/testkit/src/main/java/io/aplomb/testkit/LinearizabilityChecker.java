package io.aplomb.testkit;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Records clients' operations on registers and checks that they are linearizable: that each can be
 * assigned an instant between its call and its response such that all responses are correct
 * (Herlihy and Wing, "Linearizability: A Correctness Condition for Concurrent Objects"). Registers
 * are independent, so each is checked separately (their Theorem 1).
 *
 * <p>The search is Wing and Gong's ("Testing and Verifying Concurrent Objects"), which tries each
 * operation that could come next, with Lowe's memoization of dead ends ("Testing for
 * Linearizability"), keyed by the set of linearized operations and the resulting value. An
 * operation with an unknown outcome may have taken effect at any time after its call, or never. One
 * that certainly had no effect must not be recorded.
 *
 * <p>Recording is thread-safe. Times come from one counter, which is read before the call and after
 * the response.
 */
public final class LinearizabilityChecker {
    /** An operation with its response. Its string form appears in failure messages. */
    @FunctionalInterface
    public interface Operation {
        /**
         * Returns the register's value afterwards; empty if the response is impossible for the
         * given value.
         */
        Optional<String> after(String before);

        /** A read that returned the value. */
        record Read(String value) implements Operation {
            @Override
            public Optional<String> after(String before) {
                return before.equals(value) ? Optional.of(before) : Optional.empty();
            }
        }

        /** An acknowledged write. */
        record Write(String value) implements Operation {
            @Override
            public Optional<String> after(String before) {
                return Optional.of(value);
            }
        }

        /** A compare-and-set with its result. */
        record CompareAndSet(String expected, String next, boolean done) implements Operation {
            @Override
            public Optional<String> after(String before) {
                return before.equals(expected) == done
                        ? Optional.of(done ? next : before)
                        : Optional.empty();
            }
        }

        /** A compare-and-set whose result is unknown. */
        record UnknownCompareAndSet(String expected, String next) implements Operation {
            @Override
            public Optional<String> after(String before) {
                return Optional.of(before.equals(expected) ? next : before);
            }
        }
    }

    private static final long NEVER = Long.MAX_VALUE;

    /**
     * @param answered {@link #NEVER} if the outcome is unknown
     */
    private record Event(
            String register, Operation operation, long called, long answered, String client) {}

    private final AtomicLong clock = new AtomicLong();
    private final ConcurrentLinkedQueue<Event> events = new ConcurrentLinkedQueue<>();

    /** Returns the current logical time. Call it before starting an operation. */
    public long now() {
        return clock.incrementAndGet();
    }

    /** Records an operation whose response has just arrived. */
    public void answered(String client, String register, long called, Operation operation) {
        events.add(new Event(register, operation, called, clock.incrementAndGet(), client));
    }

    /** Records an operation that may have taken effect, or may still do so. */
    public void unknown(String client, String register, long called, Operation operation) {
        events.add(new Event(register, operation, called, NEVER, client));
    }

    /** Returns the number of recorded operations. */
    public int size() {
        return events.size();
    }

    /** Returns the number of operations with an unknown outcome. */
    public long unknowns() {
        return events.stream().filter(event -> event.answered() == NEVER).count();
    }

    /**
     * Describes a violation; empty if the history is linearizable. All registers start with {@code
     * initial}.
     */
    public Optional<String> violation(String initial) {
        TreeMap<String, List<Event>> byRegister = new TreeMap<>();
        for (Event event : events) {
            byRegister.computeIfAbsent(event.register(), any -> new ArrayList<>()).add(event);
        }
        for (List<Event> one : byRegister.values()) {
            one.sort((a, b) -> Long.compare(a.called(), b.called()));
            Optional<String> violation = new Search(one).violation(initial);
            if (violation.isPresent()) {
                return violation;
            }
        }
        return Optional.empty();
    }

    /** The search for one register. */
    private static final class Search {
        private record Seen(BitSet done, String value) {}

        /** A backtracking point: the chosen operation and the value before it. */
        private record Choice(int operation, String before) {}

        private final List<Event> events;
        private final Set<Seen> seen = new HashSet<>();
        private final BitSet done = new BitSet();
        private final List<Choice> choices = new ArrayList<>();
        private int maxDepth;
        private BitSet farthest = new BitSet();
        private String farthestValue = "";

        Search(List<Event> events) {
            this.events = events;
        }

        Optional<String> violation(String initial) {
            String value = initial;
            int from = 0;
            while (!allAnsweredDone()) {
                int next = next(from, value);
                if (next >= 0) {
                    choices.add(new Choice(next, value));
                    value = events.get(next).operation().after(value).orElseThrow();
                    done.set(next);
                    recordFarthest(value);
                    from = 0;
                } else if (choices.isEmpty()) {
                    return Optional.of(explain());
                } else {
                    Choice last = choices.removeLast();
                    done.clear(last.operation());
                    value = last.before();
                    from = last.operation() + 1;
                }
            }
            return Optional.empty();
        }

        private boolean allAnsweredDone() {
            for (int i = done.nextClearBit(0); i < events.size(); i = done.nextClearBit(i + 1)) {
                if (events.get(i).answered() != NEVER) {
                    return false;
                }
            }
            return true;
        }

        /**
         * Returns the first operation from the given index that can come next and leads to an
         * unvisited state, or -1.
         */
        private int next(int from, String value) {
            long bound = firstAnswer();
            for (int i = done.nextClearBit(0); i < events.size(); i = done.nextClearBit(i + 1)) {
                Event event = events.get(i);
                if (event.called() > bound) {
                    // Another operation completed before this one, and all later ones, were
                    // called.
                    return -1;
                }
                Optional<String> after = event.operation().after(value);
                if (i >= from && after.isPresent()) {
                    BitSet with = (BitSet) done.clone();
                    with.set(i);
                    if (seen.add(new Seen(with, after.get()))) {
                        return i;
                    }
                }
            }
            return -1;
        }

        private long firstAnswer() {
            long first = NEVER;
            for (int i = done.nextClearBit(0); i < events.size(); i = done.nextClearBit(i + 1)) {
                Event event = events.get(i);
                if (event.called() > first) {
                    break;
                }
                first = Math.min(first, event.answered());
            }
            return first;
        }

        private void recordFarthest(String value) {
            if (choices.size() > maxDepth) {
                maxDepth = choices.size();
                farthest = (BitSet) done.clone();
                farthestValue = value;
            }
        }

        private String explain() {
            StringBuilder out = new StringBuilder("not linearizable. After ");
            out.append(maxDepth)
                    .append(" of ")
                    .append(events.size())
                    .append(" operations, with value '");
            out.append(farthestValue).append("', none of these can be next:");
            int shown = 0;
            for (int i = farthest.nextClearBit(0);
                    i < events.size() && shown < 8;
                    i = farthest.nextClearBit(i + 1)) {
                out.append("\n  ").append(Objects.requireNonNull(events.get(i)));
                shown++;
            }
            return out.toString();
        }
    }
}
