package io.aplomb.cluster.pcs;

/** Validation of ids: letters, digits and {@code _ - .}, starting with a letter or {@code _}. */
final class Ids {

    private Ids() {}

    /** Removes the characters that are invalid in an id. */
    static String sanitized(String proposed) {
        StringBuilder id = new StringBuilder();
        for (int i = 0; i < proposed.length(); i++) {
            char c = proposed.charAt(i);
            if (i == 0 ? isFirst(c) : isRest(c)) {
                id.append(c);
            }
        }
        return id.toString();
    }

    /**
     * Reports syntax errors in an id.
     *
     * @param description the term for the id in messages, such as {@code resource name}
     */
    static void check(String id, String description, Reports reports) {
        if (id.isEmpty()) {
            reports.error(description + " cannot be empty");
            return;
        }
        for (int i = 0; i < id.length(); i++) {
            char c = id.charAt(i);
            if (i == 0 ? !isFirst(c) : !isRest(c)) {
                reports.error(
                        "invalid %s '%s', '%s' is not a valid %scharacter for a %s"
                                .formatted(
                                        description, id, c, i == 0 ? "first " : "", description));
            }
        }
    }

    /** Reports an id that is invalid or already in use, and otherwise reserves it. */
    static void checkNew(String id, String description, CibEdit cib, Reports reports) {
        int before = reports.lines().size();
        check(id, description, reports);
        if (reports.lines().size() > before) {
            return;
        }
        if (cib.exists(id) || cib.isReserved(id)) {
            reports.error("'" + id + "' already exists");
        } else {
            cib.reserve(id);
        }
    }

    private static boolean isFirst(char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
    }

    private static boolean isRest(char c) {
        return isFirst(c) || (c >= '0' && c <= '9') || c == '.' || c == '-';
    }
}
