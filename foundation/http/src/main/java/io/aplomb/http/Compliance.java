package io.aplomb.http;

/** Strictness of message parsing. {@link Violation} lists what each mode tolerates. */
public enum Compliance {
    /** The default: rejects anything that two implementations could interpret differently. */
    STRICT,

    /**
     * Accepts invalid but unambiguous messages, like HAProxy's {@code option
     * accept-invalid-http-request} and {@code accept-invalid-http-response} (manual section 4.2).
     */
    RELAXED
}
