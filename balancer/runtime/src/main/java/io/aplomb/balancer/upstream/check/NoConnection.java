package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.expr.facts.ConnectionFacts;
import io.aplomb.balancer.expr.facts.TcpFacts;
import io.aplomb.balancer.expr.facts.TlsFacts;
import io.aplomb.base.net.IpAddress;
import org.jspecify.annotations.Nullable;

/** Placeholder for the client connection, which a check does not have. */
enum NoConnection implements ConnectionFacts {
    INSTANCE;

    @Override
    public @Nullable IpAddress source() {
        return null;
    }

    @Override
    public int sourcePort() {
        return 0;
    }

    @Override
    public @Nullable IpAddress destination() {
        return null;
    }

    @Override
    public int destinationPort() {
        return 0;
    }

    @Override
    public boolean sourceIsLocal() {
        return false;
    }

    @Override
    public boolean destinationIsLocal() {
        return false;
    }

    @Override
    public @Nullable TlsFacts tls() {
        return null;
    }

    @Override
    public int httpMajorVersion() {
        return 0;
    }

    @Override
    public boolean hasProxyHeader() {
        return false;
    }

    @Override
    public @Nullable String proxyField(int type) {
        return null;
    }

    @Override
    public int errorCode() {
        return 0;
    }

    @Override
    public @Nullable String errorText() {
        return null;
    }

    @Override
    public @Nullable TcpFacts tcp() {
        return null;
    }
}
