package io.aplomb.vip.keepalived.compile;

import java.math.BigDecimal;

/** Formatter for durations in configuration syntax. */
final class Durations {

    private Durations() {}

    /** Formats nanoseconds as seconds without trailing zeros, such as {@code 0.25}. */
    static String seconds(long durationNs) {
        return BigDecimal.valueOf(durationNs, 9).stripTrailingZeros().toPlainString();
    }
}
