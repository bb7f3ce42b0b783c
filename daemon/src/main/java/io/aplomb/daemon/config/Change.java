package io.aplomb.daemon.config;

import java.util.List;

/**
 * A text that a person wants in force.
 *
 * @param id the same on all machines, and no other change's
 * @param seen the version that it replaces; {@link #WHATEVER} for any
 * @param why in the person's words; may be empty
 * @param machines all that get it
 */
record Change(String id, int seen, String text, String author, String why, List<String> machines) {

    /** For a person who has not looked at a version before. */
    static final int WHATEVER = 0;

    Change {
        machines = List.copyOf(machines);
    }

    /** The same for a place where the person expects another version. */
    Change seeing(int version) {
        return new Change(id, version, text, author, why, machines);
    }
}
