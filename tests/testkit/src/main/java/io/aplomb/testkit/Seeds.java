package io.aplomb.testkit;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Properties;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The consecutive seeds of a randomized test. A test states its full count, and system properties
 * decide how many of those seeds run:
 *
 * <ul>
 *   <li>by default, the first tenth, and at least one;
 *   <li>with {@value SlowTest#PROPERTY} set to {@code true}, all of them;
 *   <li>with {@code -Daplomb.seeds=FACTOR}, the full count times that decimal number;
 *   <li>with {@code -Daplomb.seed=N}, only that seed.
 * </ul>
 *
 * <p>A later item takes precedence over an earlier one. Immutable.
 */
public final class Seeds {
    private static final String FACTOR_PROPERTY = "aplomb.seeds";
    private static final String SEED_PROPERTY = "aplomb.seed";
    private static final BigDecimal DEFAULT_FACTOR = new BigDecimal("0.1");

    private final int first;
    private final int count;

    /** The part of a test that runs for one seed. */
    @FunctionalInterface
    public interface Body {
        /** Runs the test, and throws if it fails. */
        void run(int seed) throws Exception;
    }

    Seeds(int first, int fullCount, Properties settings) {
        String only = settings.getProperty(SEED_PROPERTY);
        this.first = only == null ? first : Integer.parseInt(only);
        this.count = only == null ? scaled(fullCount, settings) : 1;
    }

    /** Returns the seeds that start at 0. */
    public static Seeds of(int fullCount) {
        return startingAt(0, fullCount);
    }

    /** Returns the seeds that start at another number than 0. */
    public static Seeds startingAt(int first, int fullCount) {
        return new Seeds(first, fullCount, System.getProperties());
    }

    /** Scales the number of rounds that a test draws from one generator with a constant seed. */
    public static int rounds(int fullCount) {
        return scaled(fullCount, System.getProperties());
    }

    /**
     * Returns evenly spaced indexes below a size, for a test that enumerates its cases, such as the
     * steps at which it interrupts an operation. At the full count, it returns every index.
     */
    public static int[] sample(int size) {
        return sample(size, rounds(size));
    }

    static int[] sample(int size, int wanted) {
        int count = Math.min(size, wanted);
        return IntStream.range(0, count)
                .map(i -> (int) ((2L * i + 1) * size / (2L * count)))
                .toArray();
    }

    /** Returns whether at least the default share runs, which an average over the seeds needs. */
    public static boolean isRepresentative() {
        return reaches(DEFAULT_FACTOR);
    }

    /** Returns whether at least the full count runs, which the search for a rare event needs. */
    public static boolean isComplete() {
        return reaches(BigDecimal.ONE);
    }

    /** Returns the number of seeds that run. */
    public int count() {
        return count;
    }

    /** Returns the seeds, for a parameterized test that passes each to {@link #run}. */
    public IntStream stream() {
        return IntStream.range(first, first + count);
    }

    /** Calls {@link #run} for each seed, until one fails. */
    public void forEach(Body body) {
        stream().forEach(seed -> run(seed, body));
    }

    /**
     * Runs a test for one seed.
     *
     * @throws AssertionError with the seed and the option that repeats it, if the body throws or
     *     the thread has been interrupted, as it is by JUnit's timeout
     */
    public static void run(int seed, Body body) {
        Throwable failure = failure(seed, body);
        if (failure != null) {
            throw new AssertionError(describe(seed) + ": " + failure, failure);
        }
    }

    /**
     * Asserts that a seed finds a planted fault, whatever the system properties are. A change to a
     * simulation can make the recorded seed miss the fault. This method then searches, and prints
     * the seed to record.
     *
     * @param recorded the seed that is known to find the fault
     * @param searchCount the number of seeds, from 0, to search
     * @param violation a part of the message with which the body must fail
     * @throws AssertionError if no seed finds the fault, or the thread has been interrupted
     */
    public static void assertFinds(int recorded, int searchCount, String violation, Body body) {
        Throwable failure = failure(recorded, body);
        if (reports(failure, violation)) {
            return;
        }
        for (int seed = 0; seed < searchCount; seed++) {
            Throwable next = failure(seed, body);
            if (reports(next, violation)) {
                System.err.printf(
                        "seed %s no longer finds '%s'; record seed %s in the test%n",
                        recorded, violation, seed);
                return;
            }
            failure = next == null ? failure : next;
        }
        throw new AssertionError(
                "no seed below " + searchCount + " finds '" + violation + "'", failure);
    }

    /** Returns the seed and the option that repeats it, for a failure that is reported later. */
    public static String describe(int seed) {
        return "seed " + seed + " (repeat with -D" + SEED_PROPERTY + "=" + seed + ")";
    }

    private static boolean reports(@Nullable Throwable failure, String violation) {
        return failure != null && String.valueOf(failure.getMessage()).contains(violation);
    }

    private static @Nullable Throwable failure(int seed, Body body) {
        Throwable failure = null;
        try {
            body.run(seed);
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            failure = interrupt;
        } catch (Exception | AssertionError | StackOverflowError thrown) {
            failure = thrown;
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new AssertionError(describe(seed) + ": interrupted", failure);
        }
        return failure;
    }

    private static boolean reaches(BigDecimal factor) {
        return System.getProperty(SEED_PROPERTY) == null
                && factor(System.getProperties()).compareTo(factor) >= 0;
    }

    private static int scaled(int fullCount, Properties settings) {
        BigDecimal count = factor(settings).multiply(BigDecimal.valueOf(fullCount));
        return Math.max(1, count.setScale(0, RoundingMode.DOWN).intValueExact());
    }

    private static BigDecimal factor(Properties settings) {
        String factor = settings.getProperty(FACTOR_PROPERTY);
        if (factor != null) {
            return new BigDecimal(factor);
        }
        boolean full = Boolean.parseBoolean(settings.getProperty(SlowTest.PROPERTY));
        return full ? BigDecimal.ONE : DEFAULT_FACTOR;
    }
}
