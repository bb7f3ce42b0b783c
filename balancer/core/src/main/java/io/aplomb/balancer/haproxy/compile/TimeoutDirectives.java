package io.aplomb.balancer.haproxy.compile;

/**
 * Handlers for {@code timeout ...} and its spellings from before HAProxy 1.3.14 (manual 4.2
 * "timeout ...").
 */
final class TimeoutDirectives {

    private TimeoutDirectives() {}

    static void register(Registry<ProxyDraft> registry) {
        for (TimeoutKind kind : TimeoutKind.values()) {
            registry.on(
                    "timeout " + kind.keyword(),
                    (line, proxy) -> {
                        proxy.timeouts.set(kind, line.timeMs("a time such as 10s"));
                        line.end();
                    });
        }
        obsolete(registry, "contimeout", TimeoutKind.CONNECT);
        obsolete(registry, "clitimeout", TimeoutKind.CLIENT);
        obsolete(registry, "srvtimeout", TimeoutKind.SERVER);
    }

    /**
     * Registers an obsolete spelling. The keyword table provides the modern form for the warning.
     */
    private static void obsolete(Registry<ProxyDraft> registry, String keyword, TimeoutKind kind) {
        for (String spelling : new String[] {keyword, "timeout " + keyword}) {
            registry.on(
                    spelling,
                    (line, proxy) -> {
                        proxy.timeouts.set(kind, line.timeMs("a time"));
                        line.end();
                    });
        }
    }
}
