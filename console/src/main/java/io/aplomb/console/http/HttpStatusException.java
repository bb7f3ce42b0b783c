package io.aplomb.console.http;

import java.util.Map;

/** Signals that a request fails with an HTTP error status. The message is shown to the user. */
public final class HttpStatusException extends Exception {

    /** The request is invalid. */
    public static final int BAD_REQUEST = 400;

    /** The caller is not authenticated. */
    public static final int UNAUTHORIZED = 401;

    /** The caller lacks permission. */
    public static final int FORBIDDEN = 403;

    /** The named object does not exist. */
    public static final int NOT_FOUND = 404;

    /** The path does not support the method. */
    public static final int METHOD_NOT_ALLOWED = 405;

    /** The request conflicts with the present state. */
    public static final int CONFLICT = 409;

    /** The body is too long. */
    public static final int TOO_LARGE = 413;

    /** The requested host name is not one of this console's. */
    public static final int MISDIRECTED = 421;

    /** The rate limit is exceeded. */
    public static final int TOO_MANY = 429;

    /** An internal error occurred. */
    public static final int INTERNAL_ERROR = 500;

    /** A required machine or process does not respond. */
    public static final int UNAVAILABLE = 503;

    private static final long serialVersionUID = 1L;

    private final int status;
    private final String advice;
    private final transient Map<String, String> fields;

    /**
     * @param advice how the user can proceed; may be empty
     */
    public HttpStatusException(int status, String message, String advice) {
        this(status, message, advice, Map.of());
    }

    /**
     * @param fields additional response headers
     */
    public HttpStatusException(
            int status, String message, String advice, Map<String, String> fields) {
        super(message);
        this.status = status;
        this.advice = advice;
        this.fields = Map.copyOf(fields);
    }

    /** Returns the HTTP status code. */
    public int status() {
        return status;
    }

    /** Returns how the user can proceed; may be empty. */
    public String advice() {
        return advice;
    }

    /** Returns additional response headers. */
    public Map<String, String> fields() {
        return fields;
    }

    /** Returns the message, never null. */
    public String reason() {
        return String.valueOf(getMessage());
    }
}
