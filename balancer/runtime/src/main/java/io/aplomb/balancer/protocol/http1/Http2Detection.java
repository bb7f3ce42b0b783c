package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.expr.facts.TlsFacts;
import io.aplomb.balancer.listener.EntryPoint;
import io.aplomb.balancer.routing.stream.StreamConnection;
import io.aplomb.http.HeadParser;
import io.aplomb.http.Violation;
import io.netty.buffer.ByteBuf;

/** Detection of HTTP/2 on a new client connection. */
final class Http2Detection {

    /** The method of the connection preface. */
    private static final int PRI = 'P' << 16 | 'R' << 8 | 'I';

    private Http2Detection() {}

    /** Returns whether the {@code bind} line or ALPN selected HTTP/2 (RFC 9113 section 3.2). */
    static boolean isNegotiated(EntryPoint entryPoint, StreamConnection client) {
        TlsFacts tls = client.tls();
        return entryPoint.listener().bind().speaksHttp2() || (tls != null && tls.agreedOnHttp2());
    }

    /**
     * Returns whether the input is the prior-knowledge preface, which resembles a request line (RFC
     * 9113 section 3.3).
     *
     * @param parser the parser that rejected the first bytes
     */
    static boolean isPreface(
            EntryPoint entryPoint, StreamConnection client, HeadParser parser, ByteBuf first) {
        TlsFacts tls = client.tls();
        return parser.violation() == Violation.HTTP2_PREFACE
                && first.getMedium(first.readerIndex()) == PRI
                && (tls == null || tls.alpn() == null)
                && entryPoint.frontend().config().http().upgradesToHttp2();
    }
}
