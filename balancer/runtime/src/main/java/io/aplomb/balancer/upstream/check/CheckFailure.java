package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.upstream.health.CheckStatus;

/** Signals a failed check, with the status and details shown in statistics and logs. */
final class CheckFailure extends Exception {

    private static final long serialVersionUID = 1L;

    private final CheckStatus status;
    private final int code;

    CheckFailure(CheckStatus status, String info) {
        this(status, 0, info);
    }

    CheckFailure(CheckStatus status, int code, String info) {
        super(info, null, false, false);
        this.status = status;
        this.code = code;
    }

    CheckStatus status() {
        return status;
    }

    int code() {
        return code;
    }

    String info() {
        String message = getMessage();
        return message == null ? "" : message;
    }
}
