package io.aplomb.cache.varnishd;

/** A refused option or management command. The message is meant for the operator. */
final class CommandException extends Exception {
    // The status codes of varnish-cli(7).
    static final int SYNTAX = 100;
    static final int UNKNOWN = 101;
    static final int UNIMPLEMENTED = 102;
    static final int TOO_FEW = 104;
    static final int TOO_MANY = 105;
    static final int PARAMETER = 106;
    static final int AUTHENTICATION = 107;
    static final int CANNOT = 300;
    static final int CLOSING = 500;

    final int status;

    CommandException(String message) {
        this(PARAMETER, message);
    }

    CommandException(int status, String message) {
        super(message);
        this.status = status;
    }

    CommandException(String message, Throwable cause) {
        super(message, cause);
        status = PARAMETER;
    }

    String reason() {
        return String.valueOf(getMessage());
    }
}
