package io.aplomb.platform.model;

import java.util.OptionalInt;

/**
 * The account of an application.
 *
 * @param id the number of the user and of its group if Aplomb creates them, and otherwise empty
 */
public record Account(String name, OptionalInt id) {
    /** The account of an agent or a service that names none. */
    public static final Account ROOT = existing("root");

    /**
     * The range of the numbers. It is above that of useradd(8), below the numbers that Debian has
     * assigned to packages, and within the 65536 that a container usually has.
     */
    private static final int FIRST_ID = 61_000;

    private static final int IDS = 2_400;

    /** Returns an account that the administrator provides. */
    public static Account existing(String name) {
        return new Account(name, OptionalInt.empty());
    }

    /**
     * Returns an application's own account. Its number depends only on the name, so it is the same
     * on all machines, at both sites, and after a restore onto a new cluster.
     */
    public static Account of(String application) {
        return new Account(
                "app-" + application,
                OptionalInt.of(FIRST_ID + Math.floorMod(application.hashCode(), IDS)));
    }
}
