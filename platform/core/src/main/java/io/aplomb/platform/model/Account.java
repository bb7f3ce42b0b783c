package io.aplomb.platform.model;

import java.util.OptionalInt;

/**
 * The account of an application.
 *
 * @param id the number of the user and of its group if Aplomb creates them, and otherwise empty
 * @param hasRange whether Aplomb gives it subordinate IDs, for the users of its containers
 */
public record Account(String name, OptionalInt id, boolean hasRange) {
    /** The number of the subordinate IDs of one account. */
    public static final int RANGE_SIZE = 1 << 16;

    /** The account of an agent or a service that names none. */
    public static final Account ROOT = existing("root");

    /**
     * The range of the numbers. It is above that of useradd(8), below the numbers that Debian has
     * assigned to packages, and within the 65536 that a container usually has.
     */
    private static final int FIRST_ID = 61_000;

    private static final int IDS = 2_400;

    /** The first subordinate ID, above those that useradd(8) and systemd allocate. */
    private static final int FIRST_SUBORDINATE_ID = 0x7000_0000;

    /** Returns the first subordinate ID of the account with a number. It is the same everywhere. */
    public static int rangeStart(int id) {
        return FIRST_SUBORDINATE_ID + (id - FIRST_ID) * RANGE_SIZE;
    }

    /** Returns an account that the administrator provides. */
    public static Account existing(String name) {
        return new Account(name, OptionalInt.empty(), false);
    }

    /**
     * Returns an application's own account. Its number depends only on the name, so it is the same
     * on all machines, at both sites, and after a restore onto a new cluster.
     */
    public static Account of(String application, boolean hasRange) {
        return new Account(
                "app-" + application,
                OptionalInt.of(FIRST_ID + Math.floorMod(application.hashCode(), IDS)),
                hasRange);
    }
}
