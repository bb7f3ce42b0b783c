package io.aplomb.balancer.protocol.http2;

import io.aplomb.base.Check;
import io.aplomb.http.BodyKind;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import io.aplomb.http.Upgrades;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.util.AsciiString;

/**
 * Translation of an HTTP/2 response head into HTTP/1.1 syntax (RFC 9113 section 8.3.2). Performs no
 * I/O.
 */
final class ResponseTranslation {

    private static final int SWITCHING_PROTOCOLS = 101;
    private static final int NO_CONTENT = 204;
    private static final int NOT_MODIFIED = 304;
    private static final AsciiString VERSION = AsciiString.cached("HTTP/1.1 ");
    private static final AsciiString ACCEPT = AsciiString.cached("sec-websocket-accept");

    private ResponseTranslation() {}

    /**
     * Returns the status, or -1 for a malformed response. HTTP/2 does not allow 101 (section 8.6).
     */
    static int status(FieldBlock fields) {
        AsciiString digits = fields.get(FieldBlock.Pseudo.STATUS);
        if (fields.isMalformed()
                || fields.pseudoCount() > 1
                || digits == null
                || digits.length() != 3) {
            return -1;
        }
        int status = (int) FieldBlock.number(digits);
        return status < 100 || status == SWITCHING_PROTOCOLS ? -1 : status;
    }

    /** Returns the HTTP/1.1 framing of the body of a final response to the given method. */
    static BodyKind body(FieldBlock fields, int status, HttpMethod method) {
        if (method == HttpMethod.CONNECT && status < 300) {
            return BodyKind.TUNNEL;
        }
        if (method == HttpMethod.HEAD || status == NO_CONTENT || status == NOT_MODIFIED) {
            return BodyKind.NONE;
        }
        return fields.contentLength() >= 0 ? BodyKind.LENGTH : BodyKind.CHUNKED;
    }

    /** Writes the status line and field lines of a well-formed response. */
    static void write(FieldBlock fields, ByteBuf out) {
        FieldBlock.write(VERSION, out);
        FieldBlock.write(Check.present(fields.get(FieldBlock.Pseudo.STATUS), "status"), out);
        out.writeByte(' ').writeShort(FieldBlock.CRLF);
        fields.writeLines(null, out);
    }

    /**
     * Writes a 2xx response to an extended CONNECT as a 101, with the lines from {@link
     * #upgradeFieldsFor}.
     */
    static void writeUpgrade(FieldBlock fields, String upgradeFields, ByteBuf out) {
        ByteBufUtil.writeAscii(out, "HTTP/1.1 101 \r\n");
        fields.writeLines(upgradeFields.contains(ACCEPT) ? ACCEPT : null, out);
        ByteBufUtil.writeAscii(out, upgradeFields);
    }

    /** Writes text that is not a valid response, and that {@code show errors} will display. */
    static void writeMalformed(ByteBuf out) {
        ByteBufUtil.writeAscii(out, "malformed fields of an HTTP/2 response\r\n\r\n");
    }

    /**
     * Returns the field lines with which an HTTP/1.1 server would accept this request's upgrade.
     */
    static String upgradeFieldsFor(HttpHead request) {
        String lines = "connection: upgrade\r\nupgrade: " + Upgrades.protocol(request) + "\r\n";
        return Upgrades.isWebSocket(request) && request.contains(Upgrades.WEBSOCKET_KEY)
                ? lines
                        + "sec-websocket-accept: "
                        + Upgrades.acceptOf(request.firstValue(Upgrades.WEBSOCKET_KEY))
                        + "\r\n"
                : lines;
    }
}
