package io.aplomb.platform.usage;

/** A measured quantity. The positions are stored, so new constants come last. */
public enum Metric {
    /** For a machine, the share of all its processors; for processes, that of one. */
    PROCESSOR(Summary.RATE, Unit.PERCENT),
    /** The share of a machine's memory that is not available without swapping. */
    MEMORY_USED(Summary.PEAK, Unit.PERCENT),
    /** The resident memory of processes. */
    MEMORY(Summary.PEAK, Unit.BYTES),
    SWAP(Summary.PEAK, Unit.BYTES),
    /** The share of the processors' time in which they were idle, and waited for a disk. */
    DISK_WAIT(Summary.RATE, Unit.PERCENT),
    DISK_USED(Summary.PEAK, Unit.PERCENT),
    RECEIVED(Summary.RATE, Unit.BYTES_PER_SECOND),
    SENT(Summary.RATE, Unit.BYTES_PER_SECOND),
    /** The processes that the kernel has killed for lack of memory. */
    MEMORY_KILLS(Summary.COUNT, Unit.NUMBER),
    STARTS(Summary.COUNT, Unit.NUMBER),
    CONNECTIONS(Summary.PEAK, Unit.NUMBER),
    /** The rate of statements in a minute, or for PostgreSQL of transactions. */
    OPERATIONS(Summary.PEAK, Unit.PER_SECOND),
    LAG(Summary.PEAK, Unit.MILLISECONDS),
    SIZE(Summary.PEAK, Unit.BYTES),
    REQUESTS(Summary.RATE, Unit.PER_SECOND),
    /** The responses with a status from 500. */
    ERRORS(Summary.COUNT, Unit.NUMBER),
    DURATION_P50(Summary.PEAK, Unit.MILLISECONDS),
    DURATION_P95(Summary.PEAK, Unit.MILLISECONDS),
    DURATION_P99(Summary.PEAK, Unit.MILLISECONDS);

    /** The way in which several measurements become one value. */
    public enum Summary {
        /** They are added, and shown for each second. */
        RATE,
        COUNT,
        PEAK
    }

    /** The unit of a value as it is shown. */
    public enum Unit {
        PERCENT,
        BYTES,
        BYTES_PER_SECOND,
        PER_SECOND,
        MILLISECONDS,
        NUMBER
    }

    private final Summary summary;
    private final Unit unit;

    Metric(Summary summary, Unit unit) {
        this.summary = summary;
        this.unit = unit;
    }

    Summary summary() {
        return summary;
    }

    Unit unit() {
        return unit;
    }

    double combine(double one, double other) {
        return summary == Summary.PEAK ? Math.max(one, other) : one + other;
    }
}
