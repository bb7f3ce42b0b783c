package io.aplomb.http;

/** Forwarding behavior in the unambiguous cases where proxies differ. */
public enum Dialect {
    /**
     * Follows RFC 9110 section 7.6.1; used for nginx configurations. Field names keep their case,
     * and hop-by-hop fields are removed.
     */
    RFC,
    /**
     * Follows HAProxy 2.6. Field names are lowercased, the only hop-by-hop items removed are {@code
     * close} and {@code keep-alive}, and {@link Violation.Rule#UNAMBIGUOUS} violations are
     * accepted.
     */
    HAPROXY
}
