package io.aplomb.cluster.pcs;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Queries on the schema version that a CIB declares, such as {@code validate-with="pacemaker-3.9"}.
 */
final class Schema {

    private static final Pattern VERSION = Pattern.compile("pacemaker-(\\d+)\\.(\\d+)");

    private Schema() {}

    /**
     * Returns whether the schema is at least this version. An unrecognized schema counts as
     * current.
     */
    static boolean isAtLeast(CibEdit cib, int major, int minor) {
        Matcher version = VERSION.matcher(cib.root().attribute("validate-with", ""));
        if (!version.matches()) {
            return true;
        }
        int found = Integer.parseInt(version.group(1));
        return found != major ? found > major : Integer.parseInt(version.group(2)) >= minor;
    }

    /** Returns whether the schema uses the role names Promoted and Unpromoted (since 3.7). */
    static boolean hasCurrentRoleNames(CibEdit cib) {
        return isAtLeast(cib, 3, 7);
    }
}
