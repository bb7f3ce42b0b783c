package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.upstream.health.CheckStatus;
import org.jspecify.annotations.Nullable;

/** Lookup for the arguments of {@code ok-status}, {@code error-status} and {@code tout-status}. */
final class CheckStatusLookup {

    private CheckStatusLookup() {}

    /**
     * Returns the status with the given code (such as L7OK or L7RSP), or the fallback if there is
     * none.
     */
    static CheckStatus named(@Nullable String code, CheckStatus fallback) {
        if (code != null) {
            for (CheckStatus status : CheckStatus.values()) {
                if (status.code().equals(code)) {
                    return status;
                }
            }
        }
        return fallback;
    }
}
