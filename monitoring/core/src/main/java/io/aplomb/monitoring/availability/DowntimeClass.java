package io.aplomb.monitoring.availability;

import java.util.Arrays;
import java.util.Optional;

/** Classes of systems by their availability, each a tenth of the downtime of the one before. */
public enum DowntimeClass {
    /** Nobody cares. */
    UNMANAGED(0.9, "Unmanaged", "Non géré"),
    /** Somebody does. */
    MANAGED(0.99, "Managed", "Géré"),
    /** And does so well. */
    WELL_MANAGED(0.999, "Well managed", "Bien géré"),
    /** One thing may break. */
    FAULT_TOLERANT(0.9999, "Fault-tolerant", "Tolérant les fautes"),
    /** Five nines. */
    HIGH(0.99999, "High availability", "Haute disponibilité"),
    /** Six. */
    VERY_HIGH(0.999999, "Very high availability", "Très haute disponibilité"),
    /** Seven. */
    ULTRA_HIGH(0.9999999, "Ultra high availability", "Ultra haute disponibilité");

    private static final long YEAR_MS = 365L * 24 * 3_600_000;
    private static final int MONTHS = 12;

    /** 0.999 is not quite that for a computer. */
    private static final double ROUNDING = 1e-12;

    private final double availability;
    private final String english;
    private final String french;

    DowntimeClass(double availability, String english, String french) {
        this.availability = availability;
        this.english = english;
        this.french = french;
    }

    /** From 1. */
    public int number() {
        return ordinal() + 1;
    }

    /** The least that belongs to it. */
    public double availability() {
        return availability;
    }

    /** What people call it. */
    public String title(boolean inFrench) {
        return inFrench ? french : english;
    }

    /** What it may be away in a year of 365 days. */
    public long downtimePerYearMs() {
        return Math.round((1 - availability) * YEAR_MS);
    }

    /** The same for a twelfth of a year. */
    public long downtimePerMonthMs() {
        return Math.round((1 - availability) * YEAR_MS / MONTHS);
    }

    /** The best class that an availability reaches; empty below all. */
    public static Optional<DowntimeClass> of(double availability) {
        return Arrays.stream(values())
                .filter(each -> availability + ROUNDING >= each.availability)
                .reduce((_, better) -> better);
    }
}
