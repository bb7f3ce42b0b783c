package io.aplomb.balancer.haproxy.compile;

/** Handler for {@code acl NAME CRITERION ...} (manual 7.1). */
final class AclDirective {

    private final LoadContext load;

    AclDirective(LoadContext load) {
        this.load = load;
    }

    void register(Registry<ProxyDraft> registry) {
        registry.on("acl", (line, proxy) -> load.expressions().declare(line, proxy));
    }
}
