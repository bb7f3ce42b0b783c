package io.aplomb.cluster.pcs;

import java.util.List;
import java.util.Locale;

/** Resource role names: the current ones, and the legacy ones used before CIB schema 3.7. */
final class Roles {

    /** All names that commands accept, in the order in which messages list them. */
    static final List<String> ALL =
            List.of("Stopped", "Started", "Promoted", "Master", "Unpromoted", "Slave");

    private Roles() {}

    /** Returns the role with only its first letter in upper case. */
    static String capitalized(String role) {
        return role.isEmpty()
                ? role
                : role.substring(0, 1).toUpperCase(Locale.ROOT)
                        + role.substring(1).toLowerCase(Locale.ROOT);
    }

    /** Returns the current name of a capitalized role. */
    static String primary(String role) {
        return switch (role) {
            case "Master" -> "Promoted";
            case "Slave" -> "Unpromoted";
            default -> role;
        };
    }

    /**
     * Returns the name to store in a CIB.
     *
     * @param currentRoleNames whether its schema is 3.7 or later
     */
    static String forCib(String role, boolean currentRoleNames) {
        String primary = primary(role);
        if (currentRoleNames) {
            return primary;
        }
        return switch (primary) {
            case "Promoted" -> "Master";
            case "Unpromoted" -> "Slave";
            default -> role;
        };
    }

    /** Returns whether the role has a legacy name. */
    static boolean isLegacy(String capitalizedRole) {
        return !primary(capitalizedRole).equals(capitalizedRole);
    }
}
