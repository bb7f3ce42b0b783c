package io.aplomb.api.notify;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Names and options of the built-in alert transports. A cluster alert selects one with the {@code
 * path} {@code aplomb:NAME} instead of a script, and sets its options as instance attributes.
 */
public final class AlertTransports {
    /** Prefix of a path that names a built-in transport instead of a script. */
    public static final String PREFIX = "aplomb:";

    /** The SMTP transport. */
    public static final String MAIL = "mail";

    /** The HTTP webhook transport. */
    public static final String WEBHOOK = "webhook";

    /** The SNMP trap transport. */
    public static final String SNMP = "snmp";

    /** Prefix of the options that set HTTP headers on webhook requests. */
    public static final String HEADER = "header.";

    private static final Set<String> SHARED_OPTIONS = Set.of("lang", "retries");

    private static final Map<String, Set<String>> OPTIONS = new LinkedHashMap<>();

    static {
        OPTIONS.put(
                MAIL,
                Set.of(
                        "server",
                        "port",
                        "from",
                        "helo",
                        "tls",
                        "ca-file",
                        "user",
                        "password",
                        "password-file"));
        OPTIONS.put(WEBHOOK, Set.of("secret-file", "token-file", "ca-file"));
        OPTIONS.put(
                SNMP,
                Set.of(
                        "version",
                        "community",
                        "inform",
                        "user",
                        "auth-protocol",
                        "auth-password-file",
                        "priv-protocol",
                        "priv-password-file"));
    }

    private AlertTransports() {}

    /** Returns the names of all built-in transports. */
    public static Set<String> names() {
        return Set.copyOf(OPTIONS.keySet());
    }

    /**
     * Returns the transport name in a path, without checking that it exists; empty for a script.
     */
    public static Optional<String> of(String path) {
        return path.startsWith(PREFIX)
                ? Optional.of(path.substring(PREFIX.length()))
                : Optional.empty();
    }

    /**
     * Returns the options of a transport in alphabetical order; {@link #HEADER} represents all
     * header options.
     */
    public static Set<String> options(String transport) {
        Set<String> options = new TreeSet<>(SHARED_OPTIONS);
        options.addAll(OPTIONS.getOrDefault(transport, Set.of()));
        if (transport.equals(WEBHOOK)) {
            options.add(HEADER);
        }
        return options;
    }

    /** Returns whether the transport supports the option. */
    public static boolean supports(String transport, String option) {
        return SHARED_OPTIONS.contains(option)
                || OPTIONS.getOrDefault(transport, Set.of()).contains(option)
                || (transport.equals(WEBHOOK)
                        && option.startsWith(HEADER)
                        && option.length() > HEADER.length());
    }
}
