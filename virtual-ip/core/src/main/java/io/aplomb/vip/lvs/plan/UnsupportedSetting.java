package io.aplomb.vip.lvs.plan;

import io.aplomb.base.SourcePosition;

/**
 * Setting that prevents a virtual server from being served.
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
}
