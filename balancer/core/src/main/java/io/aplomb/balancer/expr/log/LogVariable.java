package io.aplomb.balancer.expr.log;

import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Log format variables, from the table in manual section 8.2.6. */
public enum LogVariable {
    BYTES_TO_CLIENT("B"),
    REQUEST_COOKIE("CC"),
    RESPONSE_COOKIE("CS"),
    HOST_NAME("H"),
    HTTP_METHOD("HM"),
    HTTP_URI_WITHOUT_QUERY("HP"),
    HTTP_PATH("HPO"),
    HTTP_QUERY("HQ"),
    HTTP_URI("HU"),
    HTTP_VERSION("HV"),
    UNIQUE_ID("ID"),
    STATUS("ST"),
    ACCEPT_DATE_GMT("T"),
    ACTIVE_TIME("Ta"),
    CONNECT_TIME("Tc"),
    DATA_TIME("Td"),
    ACCEPT_DATE_LOCAL("Tl"),
    HANDSHAKE_TIME("Th"),
    IDLE_TIME("Ti"),
    QUERY_TIME("Tq"),
    REQUEST_TIME("TR"),
    RESPONSE_TIME("Tr"),
    TIMESTAMP("Ts"),
    TOTAL_TIME("Tt"),
    USER_TIME("Tu"),
    QUEUE_TIME("Tw"),
    BYTES_FROM_CLIENT("U"),
    PROCESS_CONNECTIONS("ac"),
    BACKEND_NAME("b"),
    BACKEND_CONNECTIONS("bc"),
    BACKEND_SOURCE_IP("bi"),
    BACKEND_SOURCE_PORT("bp"),
    BACKEND_QUEUE("bq"),
    CLIENT_IP("ci"),
    CLIENT_PORT("cp"),
    FRONTEND_NAME("f"),
    FRONTEND_CONNECTIONS("fc"),
    FRONTEND_IP("fi"),
    FRONTEND_PORT("fp"),
    FRONTEND_NAME_TRANSPORT("ft"),
    LOG_COUNTER("lc"),
    REQUEST_HEADERS("hr"),
    REQUEST_HEADER_LIST("hrl"),
    RESPONSE_HEADERS("hs"),
    RESPONSE_HEADER_LIST("hsl"),
    MILLISECONDS("ms"),
    /** Sets the default flags for the rest of the format and prints nothing. */
    OPTIONS("o"),
    PID("pid"),
    REQUEST_LINE("r"),
    RETRIES("rc"),
    REQUEST_COUNTER("rt"),
    SERVER_NAME("s"),
    SERVER_CONNECTIONS("sc"),
    SERVER_IP("si"),
    SERVER_PORT("sp"),
    SERVER_QUEUE("sq"),
    TLS_CIPHER("sslc"),
    TLS_VERSION("sslv"),
    ACCEPT_DATE("t"),
    REQUEST_DATE("tr"),
    REQUEST_DATE_GMT("trg"),
    REQUEST_DATE_LOCAL("trl"),
    TERMINATION_STATE("ts"),
    TERMINATION_STATE_COOKIE("tsc");

    private static final Map<String, LogVariable> BY_KEYWORD =
            Arrays.stream(values())
                    .collect(
                            Collectors.toUnmodifiableMap(
                                    LogVariable::keyword, Function.identity()));

    private final String keyword;

    LogVariable(String keyword) {
        this.keyword = keyword;
    }

    /** Returns the name that follows the percent sign. */
    public String keyword() {
        return keyword;
    }

    /** Returns the variable with this name, or null. */
    static @Nullable LogVariable of(String keyword) {
        return BY_KEYWORD.get(keyword);
    }
}
