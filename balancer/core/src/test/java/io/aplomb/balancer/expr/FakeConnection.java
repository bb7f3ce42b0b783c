package io.aplomb.balancer.expr;

import io.aplomb.balancer.expr.facts.ConnectionFacts;
import io.aplomb.balancer.expr.facts.TcpFacts;
import io.aplomb.balancer.expr.facts.TlsFacts;
import io.aplomb.base.net.IpAddress;
import org.jspecify.annotations.Nullable;

/** Fake loopback connection. */
public record FakeConnection(int sourcePort, int destinationPort, @Nullable TlsFacts tls)
        implements ConnectionFacts {

    /** Creates a connection without TLS. */
    public FakeConnection(int sourcePort, int destinationPort) {
        this(sourcePort, destinationPort, null);
    }

    @Override
    public IpAddress source() {
        return IpAddress.LOOPBACK_V4;
    }

    @Override
    public IpAddress destination() {
        return IpAddress.LOOPBACK_V4;
    }

    @Override
    public boolean sourceIsLocal() {
        return true;
    }

    @Override
    public boolean destinationIsLocal() {
        return true;
    }

    @Override
    public int httpMajorVersion() {
        return 1;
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
