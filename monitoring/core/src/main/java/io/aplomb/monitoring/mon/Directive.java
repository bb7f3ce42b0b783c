package io.aplomb.monitoring.mon;

import io.aplomb.base.config.Status;
import java.util.Locale;

/**
 * A word of the language, and what this program does with it.
 *
 * @param note why, or what to write instead; empty where there is nothing to say
 */
public record Directive(Scope scope, String name, Status status, String note) {

    /** Where a directive stands. */
    public enum Scope {
        /** {@code name = value}, outside of a watch. */
        VARIABLE("Global variables"),
        /** The begin of a record. */
        RECORD("Records"),
        /** Within a service, before its periods. */
        SERVICE("Services"),
        /** Within a period. */
        PERIOD("Periods");

        private final String title;

        Scope(String title) {
            this.title = title;
        }

        String title() {
            return title;
        }

        static Scope of(String label) {
            return valueOf(label.toUpperCase(Locale.ROOT));
        }
    }
}
