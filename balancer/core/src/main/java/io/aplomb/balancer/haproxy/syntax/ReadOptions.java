package io.aplomb.balancer.haproxy.syntax;

import java.util.Map;
import java.util.Set;

/**
 * Environment that a configuration can query while it is parsed.
 *
 * @param environment the process's variables, including {@code HAPROXY_LOCALPEER}
 * @param features the names for which {@code feature(NAME)} is true
 * @param version the emulated HAProxy version, for {@code version_atleast()}
 * @param diag whether {@code .diag} lines are reported (HAProxy's {@code -dD})
 * @param explicitPeer whether {@code -L} overrides {@code localpeer}
 */
public record ReadOptions(
        Map<String, String> environment,
        Set<String> features,
        String version,
        boolean diag,
        boolean explicitPeer) {

    /**
     * The newest HAProxy version whose grammar is fully accepted. Used by the version predicates.
     */
    public static final String LANGUAGE_VERSION = "3.2.0";

    /** Supported features, named as in {@code haproxy -vv}. */
    public static final Set<String> FEATURES =
            Set.of(
                    "OPENSSL",
                    "EPOLL",
                    "GETADDRINFO",
                    "THREAD",
                    "PROMEX",
                    "PCRE2",
                    "RT",
                    "TFO",
                    "ACCEPT4",
                    "CPU_AFFINITY",
                    "LIBCRYPT",
                    "LINUX_SPLICE",
                    "LINUX_TPROXY",
                    "NS",
                    "PRCTL",
                    "SYSTEMD",
                    "TPROXY",
                    "ZLIB");

    /** Features that a HAProxy build may have but Aplomb lacks. */
    public static final Set<String> MISSING_FEATURES =
            Set.of(
                    "51DEGREES",
                    "DEVICEATLAS",
                    "ENGINE",
                    "EVPORTS",
                    "KQUEUE",
                    "LUA",
                    "MEMORY_PROFILING",
                    "OT",
                    "POLL",
                    "QUIC",
                    "SLZ",
                    "WURFL");

    public ReadOptions {
        environment = Map.copyOf(environment);
        features = Set.copyOf(features);
    }

    public static ReadOptions of(Map<String, String> environment) {
        return new ReadOptions(environment, FEATURES, LANGUAGE_VERSION, false, false);
    }
}
