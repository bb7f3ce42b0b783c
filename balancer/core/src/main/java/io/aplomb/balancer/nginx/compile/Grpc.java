package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.nginx.syntax.Directive;

/**
 * Translator of {@code grpc_pass}, which is treated as a {@code proxy_pass} to HTTP/2 servers with
 * its own set of directives.
 */
final class Grpc {

    private static final String PREFIX = "grpc_";

    private Grpc() {}

    static boolean isIn(Directive location) {
        return location.inside().stream().anyMatch(each -> each.is("grpc_pass"));
    }

    /** Returns whether the level was produced by {@link #asProxy}. */
    static boolean isUsed(Level level) {
        return level.own().stream().anyMatch(each -> each.is("grpc_pass"));
    }

    /**
     * Returns the levels with a {@code proxy_} equivalent for each {@code grpc_} directive, in
     * place of the original {@code proxy_} directives.
     */
    static Level asProxy(Level level) {
        return level.asProxy(
                PREFIX,
                address ->
                        (address.startsWith("grpcs://") ? "https://" : "http://")
                                + address.replaceFirst("^grpcs?://", ""));
    }
}
