package io.aplomb.balancer.nginx.compile;

/**
 * Translator of {@code grpc_pass}, which is treated as a {@code proxy_pass} to HTTP/2 servers with
 * its own set of directives.
 */
final class Grpc {

    private static final String PREFIX = "grpc_";

    private Grpc() {}

    /** Returns whether the block itself has the directive. */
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
