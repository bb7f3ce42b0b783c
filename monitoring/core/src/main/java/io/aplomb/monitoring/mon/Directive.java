package io.aplomb.monitoring.mon;

import io.aplomb.base.config.Status;
import java.util.Locale;

/**
 * Directive of mon.cf, with Aplomb's support for it.
 *
 * @param note the reason for the status or an alternative to use; may be empty
 */
public record Directive(Scope scope, String name, Status status, String note) {

    /** Context in which a directive is valid. */
    public enum Scope {
        /** {@code name = value}, outside a watch. */
        VARIABLE("Global variables"),
        /** First line of a record. */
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
