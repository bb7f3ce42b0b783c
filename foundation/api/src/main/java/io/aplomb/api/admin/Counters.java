package io.aplomb.api.admin;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The sequences and the {@code AUTO_INCREMENT} counters of some databases. Immutable.
 *
 * <p>Suppose that a restore removes the user 41, whose browser still has a session. If the counter
 * went back too, the next user would get that number, and the session would lead to the new
 * account. Counters therefore keep their positions when the rows return to an earlier time.
 */
public record Counters(List<Counter> all) {
    /** The counters of no database. */
    public static final Counters NONE = new Counters(List.of());

    /** More than a small application issues in the time that its archived log can lack. */
    private static final BigInteger LEAST_MARGIN = BigInteger.valueOf(10_000);

    /** A busy counter skips this fraction of its value instead. */
    private static final BigInteger VALUE_DIVISOR = BigInteger.valueOf(100);

    /** A small column keeps all but this fraction of its remaining numbers. */
    private static final BigInteger ROOM_DIVISOR = BigInteger.TEN;

    /**
     * One counter that does not cycle.
     *
     * @param name identifies it within its database
     * @param last the last number that it may have issued
     * @param step the difference between two numbers, which is negative if they descend
     * @param limit the last number that it can issue
     */
    public record Counter(
            String database, String name, BigInteger last, BigInteger step, BigInteger limit) {
        private List<String> key() {
            return List.of(database, name);
        }

        private boolean precedes(BigInteger number) {
            return number.compareTo(last) == step.signum();
        }

        private Counter at(BigInteger number) {
            BigInteger within = step.signum() > 0 ? number.min(limit) : number.max(limit);
            return new Counter(database, name, within, step, limit);
        }

        private Counter withMargin() {
            BigInteger wanted = LEAST_MARGIN.max(last.divide(step).abs().divide(VALUE_DIVISOR));
            BigInteger allowed = limit.subtract(last).divide(step).divide(ROOM_DIVISOR);
            return at(last.add(wanted.min(allowed).multiply(step)));
        }
    }

    /** Copies the list. */
    public Counters {
        all = List.copyOf(all);
    }

    /** Returns the positions beyond the numbers that lost writes are likely to have taken. */
    public Counters withMargin() {
        return new Counters(all.stream().map(Counter::withMargin).toList());
    }

    /** Returns those of these counters that are behind others, each at the other's position. */
    public List<Counter> advancedTo(Counters issued) {
        Map<List<String>, Counter> known = issued.byKey();
        List<Counter> advanced = new ArrayList<>();
        for (Counter counter : all) {
            Counter other = known.get(counter.key());
            if (other != null && counter.precedes(counter.at(other.last).last)) {
                advanced.add(counter.at(other.last));
            }
        }
        return advanced;
    }

    /**
     * Returns those of these counters that a later state lacks or has reset, as {@code DROP} and
     * {@code TRUNCATE} do. Nothing shows how far they had come by then.
     *
     * @param aheadSteps the numbers by which a recovery itself can put a counter ahead
     */
    public Counters resetIn(Counters later, int aheadSteps) {
        Map<List<String>, Counter> known = later.byKey();
        return new Counters(
                all.stream()
                        .filter(counter -> {
                            Counter other = known.get(counter.key());
                            BigInteger issued =
                                    counter.last.subtract(
                                            counter.step.multiply(BigInteger.valueOf(aheadSteps)));
                            return other == null || other.precedes(issued);
                        })
                        .toList());
    }

    private Map<List<String>, Counter> byKey() {
        return all.stream().collect(Collectors.toMap(Counter::key, counter -> counter));
    }
}
