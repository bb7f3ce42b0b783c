package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.ConnectOptions;
import io.aplomb.balancer.model.EndpointSpec;
import org.jspecify.annotations.Nullable;

/** Mutable connection options of a {@code server} line being parsed. */
final class ConnectDraft {

    ConnectOptions.@Nullable Source source;
    int userTimeoutMs;
    boolean fastOpen;
    @Nullable String namespace;
    EndpointSpec.@Nullable Inet socks4;
    boolean checkViaSocks4;

    ConnectDraft copy() {
        ConnectDraft copy = new ConnectDraft();
        copy.source = source;
        copy.userTimeoutMs = userTimeoutMs;
        copy.fastOpen = fastOpen;
        copy.namespace = namespace;
        copy.socks4 = socks4;
        copy.checkViaSocks4 = checkViaSocks4;
        return copy;
    }

    ConnectOptions build(BackendDraft backend, KernelDraft kernel) {
        return new ConnectOptions(
                backend.sockets.socket(userTimeoutMs, kernel.serverBuffers, kernel),
                source == null ? backend.source : source,
                fastOpen,
                Boolean.TRUE.equals(backend.sockets.smart),
                namespace,
                socks4,
                checkViaSocks4);
    }
}
