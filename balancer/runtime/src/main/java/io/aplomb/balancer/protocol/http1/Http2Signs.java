package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.expr.facts.TlsFacts;
import io.aplomb.balancer.listener.Entrance;
import io.aplomb.balancer.routing.stream.StreamConnection;
import io.aplomb.http.HeadParser;
import io.aplomb.http.Violation;
import io.netty.buffer.ByteBuf;

/** How a new connection shows that it speaks HTTP/2. */
final class Http2Signs {

    /** The method of the preface. */
    private static final int PRI = 'P' << 16 | 'R' << 8 | 'I';

    private Http2Signs() {}

    /** By its {@code bind} line, or chosen in the TLS handshake: RFC 9113 section 3.2. */
    static boolean isAgreed(Entrance entrance, StreamConnection client) {
        TlsFacts tls = client.tls();
        return entrance.listener().bind().speaksHttp2() || (tls != null && tls.agreedOnHttp2());
    }

    /**
     * With prior knowledge, RFC 9113 section 3.3: the preface looks like a request line.
     *
     * @param parser has refused the first bytes
     */
    static boolean isPreface(
            Entrance entrance, StreamConnection client, HeadParser parser, ByteBuf first) {
        TlsFacts tls = client.tls();
        return parser.violation() == Violation.HTTP2_PREFACE
                && first.getMedium(first.readerIndex()) == PRI
                && (tls == null || tls.alpn() == null)
                && entrance.frontend().config().http().upgradesToHttp2();
    }
}
