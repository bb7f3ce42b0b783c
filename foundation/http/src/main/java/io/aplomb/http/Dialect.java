package io.aplomb.http;

/** How messages are passed on where proxies differ and nothing is ambiguous. */
public enum Dialect {
    /**
     * As RFC 9110 section 7.6.1 asks, and for configurations of nginx: field names keep their case,
     * and hop-by-hop fields end here.
     */
    RFC,
    /**
     * As HAProxy 2.6 does: field names are put in lower case, of the hop-by-hop fields only {@code
     * close} and {@code keep-alive} end here, and {@link Violation.Rule#UNAMBIGUOUS} rows pass.
     */
    HAPROXY
}
