package io.aplomb.vip.lvs.plan;

import io.aplomb.base.SourcePosition;

/**
 * Setting of a virtual server that this kernel does not support.
 *
 * @param directive the setting as written in the configuration
 * @param remedy the suggested alternative
 */
public record UnsupportedSetting(
        SourcePosition position, String directive, String reason, String remedy) {

    /** Returns a one-line error message with the source position. */
    public String text() {
        return "%s: error: %s: %s; %s".formatted(position, directive, reason, remedy);
    }

    /** Returns a one-line warning with the source position and what is done instead. */
    public String warning(String consequence) {
        return "%s: warning: %s: %s, so %s; %s"
                .formatted(position, directive, reason, consequence, remedy);
    }
}
