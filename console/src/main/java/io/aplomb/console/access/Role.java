package io.aplomb.console.access;

import java.util.Locale;
import java.util.Optional;

/** Access level of a token. Each role includes the permissions of the preceding ones. */
public enum Role {
    /** Has read-only access. */
    VIEWER,
    /** May operate running services. */
    OPERATOR,
    /** May change configurations, fence nodes and manage tokens. */
    ADMIN;

    /** Returns whether this role includes the given one. */
    public boolean covers(Role needed) {
        return compareTo(needed) >= 0;
    }

    /** Returns the lower-case name used in JSON and on the command line, such as {@code viewer}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the role with the given name, ignoring case. */
    public static Optional<Role> of(String label) {
        for (Role role : values()) {
            if (role.label().equalsIgnoreCase(label)) {
                return Optional.of(role);
            }
        }
        return Optional.empty();
    }
}
