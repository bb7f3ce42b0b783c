package io.aplomb.cache.vcl;

import java.util.Locale;

/** An action of a {@code return} statement. */
enum Action {
    ABANDON,
    DELIVER,
    ERROR,
    FAIL,
    FETCH,
    HASH,
    LOOKUP,
    OK,
    PASS,
    PIPE,
    PURGE,
    RESTART,
    RETRY,
    SYNTH,
    VCL,
    /** {@code return;}, which only leaves the current subroutine. */
    LEAVE;

    String keyword() {
        return name().toLowerCase(Locale.ROOT);
    }
}
