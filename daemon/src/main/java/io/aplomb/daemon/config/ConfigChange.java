package io.aplomb.daemon.config;

import java.util.List;

/**
 * A request to activate a configuration text.
 *
 * @param id unique per change, and the same on all machines
 * @param seen the version that it replaces; {@link #ANY_VERSION} for any
 * @param why the author's reason; may be empty
 * @param machines all machines that receive it
 */
record ConfigChange(
        String id, int seen, String text, String author, String why, List<String> machines) {

    /** Replaces whichever version is active. */
    static final int ANY_VERSION = 0;

    ConfigChange {
        machines = List.copyOf(machines);
    }

    /** Returns a copy that expects the given version. */
    ConfigChange withBaseVersion(int version) {
        return new ConfigChange(id, version, text, author, why, machines);
    }
}
