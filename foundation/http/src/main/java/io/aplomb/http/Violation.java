package io.aplomb.http;

/**
 * Protocol violations, each with its RFC section, a description, and its treatment in each {@link
 * Compliance} mode. The proxy answers a rejected request with {@link #status()} and closes the
 * connection. It replaces a rejected response with a 502 (RFC 9112 sections 9.2 and 11.2).
 */
public enum Violation {
    // Start line of a request.
    METHOD_INVALID(Scope.REQUEST, "RFC 9112 3.1", "The method is not a token.", Rule.NEVER),
    REQUEST_LINE_EXTRA_SPACE(
            Scope.REQUEST,
            "RFC 9112 3",
            "The parts of the request line are not separated by exactly one space.",
            Rule.UNAMBIGUOUS),
    TARGET_CONTROL_CHARACTER(
            Scope.REQUEST, "RFC 9112 3.2", "The target has a control character.", Rule.NEVER),
    TARGET_NON_ASCII(Scope.REQUEST, "RFC 3986 2", "The target has a byte above 127.", Rule.RELAXED),
    TARGET_FRAGMENT(Scope.REQUEST, "RFC 9112 3.2", "The target has a fragment.", Rule.RELAXED),
    TARGET_FORM_INVALID(
            Scope.REQUEST,
            "RFC 9112 3.2",
            "The target is in none of the four forms, or not in one its method allows.",
            Rule.NEVER),
    ASTERISK_FORM_WITHOUT_OPTIONS(
            Scope.REQUEST,
            "RFC 9112 3.2.4",
            "The target is * but the method is not OPTIONS.",
            Rule.UNAMBIGUOUS),
    AUTHORITY_USERINFO(
            Scope.REQUEST,
            "RFC 9110 4.2.4",
            "The target names a user, which can hide the host.",
            Rule.UNAMBIGUOUS),
    AUTHORITY_INVALID(
            Scope.REQUEST, "RFC 3986 3.2", "The target's host or port is malformed.", Rule.NEVER),
    AUTHORITY_DIFFERS_FROM_HOST(
            Scope.REQUEST,
            "RFC 9112 3.2.2",
            "The target names one host, the Host field another.",
            Rule.RELAXED),
    VERSION_MISSING(
            Scope.REQUEST,
            "RFC 9112 3",
            "The request line has no version (HTTP/0.9).",
            Rule.RELAXED),
    HTTP2_PREFACE(
            Scope.REQUEST,
            "RFC 9113 3.4",
            "The client speaks HTTP/2 where HTTP/1.1 is expected.",
            Rule.NEVER),

    // Start line of requests and responses.
    VERSION_INVALID(
            Scope.BOTH, "RFC 9112 2.3", "The version is not HTTP/ digit . digit.", Rule.NEVER),
    VERSION_UNSUPPORTED(Scope.BOTH, "RFC 9110 2.5", "The major version is not 1.", Rule.NEVER),

    // Start line of a response.
    STATUS_INVALID(
            Scope.RESPONSE,
            "RFC 9112 4",
            "The status is not a number of three digits from 100.",
            Rule.NEVER),
    STATUS_LINE_EXTRA_SPACE(
            Scope.RESPONSE,
            "RFC 9112 4",
            "More than one space comes before the status.",
            Rule.UNAMBIGUOUS),
    STATUS_LINE_WITHOUT_REASON_SPACE(
            Scope.RESPONSE,
            "RFC 9112 4",
            "No space follows the status; common, and harmless.",
            Rule.ALWAYS),
    REASON_CONTROL_CHARACTER(
            Scope.RESPONSE, "RFC 9112 4", "The reason has a control character.", Rule.UNAMBIGUOUS),

    // Field lines.
    BARE_LF(
            Scope.REQUEST,
            "RFC 9112 2.2",
            "A line ends with LF without CR before it.",
            Rule.RELAXED),
    BARE_LF_IN_RESPONSE(
            Scope.RESPONSE,
            "RFC 9112 2.2",
            "A line ends with LF without CR before it; forwarded with CRLF.",
            Rule.ALWAYS),
    BARE_CR(Scope.BOTH, "RFC 9112 2.2", "A CR is not followed by LF.", Rule.NEVER),
    WHITESPACE_BEFORE_FIRST_FIELD(
            Scope.BOTH,
            "RFC 9112 2.2",
            "Whitespace appears between the start line and the first field.",
            Rule.NEVER),
    FIELD_NAME_EMPTY(Scope.BOTH, "RFC 9112 5.1", "A field has no name.", Rule.NEVER),
    FIELD_NAME_INVALID(
            Scope.BOTH, "RFC 9110 5.1", "A field name has a non-token character.", Rule.RELAXED),
    FIELD_NAME_CONTROL_CHARACTER(
            Scope.BOTH, "RFC 9110 5.1", "A field name has a control character.", Rule.NEVER),
    FIELD_WITHOUT_COLON(Scope.BOTH, "RFC 9112 5", "A field line has no colon.", Rule.NEVER),
    SPACE_BEFORE_COLON(
            Scope.BOTH,
            "RFC 9112 5.1",
            "Whitespace appears between a field name and its colon.",
            Rule.NEVER),
    FIELD_VALUE_NUL(Scope.BOTH, "RFC 9110 5.5", "A field value has a NUL byte.", Rule.NEVER),
    FIELD_VALUE_CONTROL_CHARACTER(
            Scope.BOTH, "RFC 9110 5.5", "A field value has a control character.", Rule.UNAMBIGUOUS),
    OBS_FOLD(
            Scope.REQUEST,
            "RFC 9112 5.2",
            "A field value continues on the next line.",
            Rule.RELAXED),
    OBS_FOLD_IN_RESPONSE(
            Scope.RESPONSE,
            "RFC 9112 5.2",
            "A field value continues on the next line; forwarded as one line.",
            Rule.ALWAYS),
    OBS_FOLD_IN_FRAMING_FIELD(
            Scope.BOTH,
            "RFC 9112 5.2",
            "The value of a field that frames or routes the message continues on the next line.",
            Rule.NEVER),
    HEAD_TOO_LARGE(
            Scope.BOTH,
            "RFC 9110 5.4",
            "The head is longer than the buffer less its reserve.",
            Rule.NEVER),
    TOO_MANY_FIELDS(
            Scope.BOTH, "RFC 9110 5.4", "The head has more fields than allowed.", Rule.NEVER),

    // Host.
    HOST_MISSING(
            Scope.REQUEST,
            "RFC 9112 3.2",
            "An HTTP/1.1 request has no Host field.",
            Rule.UNAMBIGUOUS),
    HOST_REPEATED(
            Scope.REQUEST,
            "RFC 9112 3.2",
            "The Host field is repeated with the same value.",
            Rule.UNAMBIGUOUS),
    HOST_CONFLICT(
            Scope.REQUEST, "RFC 9112 3.2", "Two Host fields have different values.", Rule.NEVER),
    HOST_INVALID(
            Scope.REQUEST,
            "RFC 9112 3.2",
            "The Host field is not a host with an optional port.",
            Rule.UNAMBIGUOUS),

    // Framing.
    CONTENT_LENGTH_INVALID(
            Scope.BOTH,
            "RFC 9112 6.3",
            "The Content-Length is not a decimal number that fits 63 bits.",
            Rule.NEVER),
    CONTENT_LENGTH_REPEATED_IN_REQUEST(
            Scope.REQUEST,
            "RFC 9112 6.3",
            "The Content-Length is repeated with the same value.",
            Rule.RELAXED),
    CONTENT_LENGTH_REPEATED_IN_RESPONSE(
            Scope.RESPONSE,
            "RFC 9112 6.3",
            "The Content-Length is repeated with the same value; reduced to one.",
            Rule.ALWAYS),
    CONTENT_LENGTH_CONFLICT(
            Scope.BOTH, "RFC 9112 6.3", "Two Content-Length values differ.", Rule.NEVER),
    CONTENT_LENGTH_WITH_TRANSFER_ENCODING(
            Scope.BOTH,
            "RFC 9112 6.3",
            "Content-Length comes with Transfer-Encoding; removed, and the connection ends after.",
            Rule.ALWAYS),
    TRANSFER_ENCODING_IN_HTTP_1_0(
            Scope.BOTH, "RFC 9112 6.1", "An HTTP/1.0 message has a Transfer-Encoding.", Rule.NEVER),
    TRANSFER_ENCODING_NOT_CHUNKED_LAST(
            Scope.REQUEST,
            "RFC 9112 6.3",
            "The last transfer coding of a request is not chunked.",
            Rule.NEVER),
    TRANSFER_ENCODING_CHUNKED_REPEATED(
            Scope.BOTH,
            "RFC 9112 6.1",
            "Chunked is applied more than once or before another coding.",
            Rule.NEVER),
    TRANSFER_CODING_UNSUPPORTED(
            Scope.BOTH,
            "RFC 9112 6.1",
            "A transfer coding other than chunked is applied.",
            Rule.NEVER,
            422),
    TRANSFER_ENCODING_INVALID(
            Scope.BOTH,
            "RFC 9112 6.1",
            "The Transfer-Encoding is not a list of tokens.",
            Rule.NEVER),

    // Chunked bodies.
    CHUNK_SIZE_INVALID(
            Scope.BOTH, "RFC 9112 7.1", "A chunk size is not a hexadecimal number.", Rule.NEVER),
    CHUNK_SIZE_TOO_LARGE(Scope.BOTH, "RFC 9112 7.1", "A chunk size is too large.", Rule.NEVER),
    CHUNK_SIZE_TRAILING_SPACE(
            Scope.BOTH,
            "RFC 9112 7.1",
            "Whitespace follows a chunk size that has no extension.",
            Rule.RELAXED),
    CHUNK_EXTENSION_INVALID(
            Scope.BOTH, "RFC 9112 7.1.1", "A chunk extension is malformed.", Rule.NEVER),
    CHUNK_EXTENSION_TOO_LARGE(
            Scope.BOTH,
            "RFC 9112 7.1.1",
            "The chunk extensions are out of proportion to the data.",
            Rule.NEVER),
    CHUNK_LINE_END_INVALID(
            Scope.BOTH,
            "RFC 9112 7.1",
            "A chunk size or its data does not end in CRLF.",
            Rule.NEVER),
    TRAILER_INVALID(Scope.BOTH, "RFC 9112 7.1.2", "A trailer is not a field line.", Rule.NEVER),
    TRAILER_FRAMING_FIELD(
            Scope.BOTH,
            "RFC 9110 6.5.1",
            "A trailer is a field that frames or routes messages.",
            Rule.NEVER),
    TRAILERS_TOO_LARGE(
            Scope.BOTH, "RFC 9110 5.4", "The trailers are longer than allowed.", Rule.NEVER);

    /** Kind of message to which a violation applies. */
    public enum Scope {
        REQUEST,
        RESPONSE,
        BOTH
    }

    /** Modes in which a violation is tolerated. */
    public enum Rule {
        /** Refused in every mode. */
        NEVER,
        /** Refused by {@link Compliance#STRICT}, tolerated by {@link Compliance#RELAXED}. */
        RELAXED,
        /** As {@link #RELAXED}, and always tolerated in {@link Dialect#HAPROXY}. */
        UNAMBIGUOUS,
        /** Tolerated in every mode, and repaired if the description says so. */
        ALWAYS
    }

    private static final int BAD_REQUEST = 400;

    private final Scope scope;
    private final String section;
    private final String description;
    private final Rule rule;
    private final int status;

    Violation(Scope scope, String section, String description, Rule rule) {
        this(scope, section, description, rule, BAD_REQUEST);
    }

    Violation(Scope scope, String section, String description, Rule rule, int status) {
        this.scope = scope;
        this.section = section;
        this.description = description;
        this.rule = rule;
        this.status = status;
    }

    public Scope scope() {
        return scope;
    }

    /** Returns the violated section, such as {@code RFC 9112 6.3}. */
    public String section() {
        return section;
    }

    /** Returns a one-sentence English description. */
    public String description() {
        return description;
    }

    public Rule rule() {
        return rule;
    }

    /** Returns the status for a rejected request. A rejected response always results in a 502. */
    public int status() {
        return status;
    }

    public boolean isRefusedBy(Compliance compliance) {
        return switch (rule) {
            case NEVER -> true;
            case RELAXED, UNAMBIGUOUS -> compliance == Compliance.STRICT;
            case ALWAYS -> false;
        };
    }

    public boolean isRefusedBy(Compliance compliance, Dialect dialect) {
        return isRefusedBy(compliance) && (rule != Rule.UNAMBIGUOUS || dialect == Dialect.RFC);
    }

    /** Returns this violation's bit in {@link HttpHead#toleratedViolations()}. */
    public long bit() {
        return 1L << ordinal();
    }
}
