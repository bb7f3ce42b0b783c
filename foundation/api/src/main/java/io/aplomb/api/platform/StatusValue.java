package io.aplomb.api.platform;

import java.util.Locale;

/**
 * An enum of phases or states. Its {@code toString} returns the name that text and JSON output
 * show, such as {@code split-brain}.
 */
public interface StatusValue {

    /** Returns the name of a constant in lower case, with hyphens. */
    static String label(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
