package io.aplomb.monitoring.availability;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.Optional;

/** Availability classes, each of which allows a tenth of the previous one's downtime. */
public enum AvailabilityClass {
    /** 90 %. */
    UNMANAGED(0.9),
    /** 99 %. */
    MANAGED(0.99),
    /** 99.9 %. */
    WELL_MANAGED(0.999),
    /** 99.99 %. */
    FAULT_TOLERANT(0.9999),
    /** 99.999 %. */
    HIGH(0.99999),
    /** 99.9999 %. */
    VERY_HIGH(0.999999),
    /** 99.99999 %. */
    ULTRA_HIGH(0.9999999);

    private static final long YEAR_MS = 365L * 24 * 3_600_000;
    private static final long MINUTE_MS = 60_000;
    private static final int MONTHS = 12;

    /** Tolerance for floating-point error in comparisons. */
    private static final double ROUNDING = 1e-12;

    private final double availability;

    AvailabilityClass(double availability) {
        this.availability = availability;
    }

    /** Returns the class number, starting at 1. */
    public int number() {
        return ordinal() + 1;
    }

    /** Returns the minimum availability of the class. */
    public double availability() {
        return availability;
    }

    /** Returns the allowed downtime per year of 365 days. */
    public long downtimePerYearMs() {
        return Math.round((1 - availability) * YEAR_MS);
    }

    /** Returns the allowed downtime per twelfth of a year. */
    public long downtimePerMonthMs() {
        return Math.round((1 - availability) * YEAR_MS / MONTHS);
    }

    /**
     * Returns the yearly downtime in minutes to one significant digit, as the literature has it.
     */
    public BigDecimal roundedMinutesPerYear() {
        return BigDecimal.valueOf(downtimePerYearMs())
                .divide(BigDecimal.valueOf(MINUTE_MS), new MathContext(1));
    }

    /** Returns the highest class that an availability reaches, or empty if it reaches none. */
    public static Optional<AvailabilityClass> of(double availability) {
        return Arrays.stream(values())
                .filter(each -> availability + ROUNDING >= each.availability)
                .reduce((_, better) -> better);
    }
}
