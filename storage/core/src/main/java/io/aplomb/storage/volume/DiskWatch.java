package io.aplomb.storage.volume;

/**
 * The verdict on a brick's disk, from one test per second. It counts tests instead of time, so a
 * pause of the daemon is no fault of the disk. Not thread-safe.
 */
public final class DiskWatch {
    /** Four times the pause that the cluster tolerates. */
    static final int STALLED_TESTS = 8;

    /** The successes in a row that end a first fault. Each relapse doubles the number. */
    static final int RECOVERY_TESTS = 5;

    /** The limit of that number. So many successes also end the memory of earlier faults. */
    static final int MAX_RECOVERY_TESTS = 320;

    /** The outcome of a test write. */
    public enum Outcome {
        WRITTEN,
        REFUSED,
        /** The write is waiting, but the device may be completing other requests. */
        SLOW,
        /** The write is waiting, and the device has completed nothing since the last test. */
        STALLED
    }

    private DiskFault fault;
    private int stalls;
    private long successes;
    private int requiredSuccesses = RECOVERY_TESTS;

    /** Continues from the committed verdict. */
    public DiskWatch(DiskFault known) {
        fault = known;
    }

    /**
     * Records a test, and returns the verdict.
     *
     * @param needed whether the volume depends on this brick; one success then ends a fault
     */
    public DiskFault observe(Outcome outcome, boolean needed) {
        stalls = outcome == Outcome.STALLED ? stalls + 1 : 0;
        if (outcome != Outcome.SLOW) {
            successes = outcome == Outcome.WRITTEN ? successes + 1 : 0;
        }
        if (outcome == Outcome.REFUSED) {
            fault = DiskFault.READ_ONLY;
        } else if (stalls >= STALLED_TESTS) {
            fault = DiskFault.HUNG;
        } else if (fault.isPresent() && successes >= (needed ? 1 : requiredSuccesses)) {
            fault = DiskFault.UNKNOWN;
            successes = 0;
            requiredSuccesses = Math.min(2 * requiredSuccesses, MAX_RECOVERY_TESTS);
        } else if (successes >= MAX_RECOVERY_TESTS) {
            requiredSuccesses = RECOVERY_TESTS;
        }
        return fault;
    }
}
