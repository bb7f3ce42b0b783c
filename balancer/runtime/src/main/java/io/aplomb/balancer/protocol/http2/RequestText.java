package io.aplomb.balancer.protocol.http2;

import io.aplomb.balancer.protocol.http2.FieldBlock.Pseudo;
import io.aplomb.base.Check;
import io.aplomb.http.BodyKind;
import io.aplomb.http.HttpMethod;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.util.AsciiString;

/**
 * The head of an HTTP/2 request in the form of HTTP/1.1, its version aside: RFC 9113 section 8.3.1,
 * and section 5 of RFC 8441 for extended CONNECT. Pure.
 */
final class RequestText {

    private static final AsciiString VERSION = AsciiString.cached(" HTTP/2.0\r\n");
    private static final AsciiString GET = AsciiString.cached("GET");
    private static final AsciiString HEAD = AsciiString.cached("HEAD");
    private static final AsciiString CONNECT = AsciiString.cached("CONNECT");
    private static final AsciiString OPTIONS = AsciiString.cached("OPTIONS");

    private static final Alphabet METHOD = new Alphabet("[" + Alphabet.TOKEN + "A-Z]");
    private static final Alphabet PROTOCOL = new Alphabet("[" + Alphabet.TOKEN + "A-Z/]");
    private static final Alphabet SCHEME = new Alphabet("[-+.a-zA-Z0-9]");
    private static final Alphabet AUTHORITY = new Alphabet("[^\\p{Cntrl} /?#]");
    private static final Alphabet PATH = new Alphabet("[^\\p{Cntrl} ]");

    private RequestText() {}

    /** Whether it has the pseudo-headers of its kind, and no field that is malformed. */
    static boolean isWellFormed(FieldBlock fields) {
        AsciiString authority = fields.get(Pseudo.AUTHORITY);
        if (fields.isMalformed()
                || fields.get(Pseudo.STATUS) != null
                || fields.get(Pseudo.METHOD) == null
                || required(fields, Pseudo.METHOD).isEmpty()
                || (isTunnel(fields) && fields.contentLength() > 0)) {
            return false;
        }
        if (method(fields) == HttpMethod.CONNECT) {
            return authority != null && fields.pseudoCount() == 2; // section 8.5
        }
        AsciiString path = fields.get(Pseudo.PATH);
        AsciiString protocol = fields.get(Pseudo.PROTOCOL);
        return fields.get(Pseudo.SCHEME) != null
                && path != null
                && PATH.covers(path)
                && (path.byteAt(0) == '/' || path.contentEquals("*"))
                && (protocol == null
                        || (authority != null && isTunnel(fields) && isProtocol(protocol)));
    }

    /**
     * Whether no part of a well-formed request moves the borders between the parts of its request
     * line. The parser of HTTP/1.1 judges the rest.
     */
    static boolean fitsRequestLine(FieldBlock fields) {
        AsciiString scheme = fields.get(Pseudo.SCHEME);
        AsciiString authority = fields.get(Pseudo.AUTHORITY);
        return METHOD.covers(required(fields, Pseudo.METHOD))
                && (scheme == null
                        || (SCHEME.covers(scheme) && Character.isLetter(scheme.charAt(0))))
                && (authority == null || AUTHORITY.covers(authority));
    }

    /** A tunnel of h2c would carry requests past all rules. */
    private static boolean isProtocol(AsciiString protocol) {
        return PROTOCOL.covers(protocol) && !protocol.contentEqualsIgnoreCase("h2c");
    }

    private static boolean isTunnel(FieldBlock fields) {
        return CONNECT.equals(fields.get(Pseudo.METHOD));
    }

    /** The method as far as it decides how the response is framed. */
    static HttpMethod method(FieldBlock fields) {
        if (isTunnel(fields) && fields.get(Pseudo.PROTOCOL) == null) {
            return HttpMethod.CONNECT;
        }
        return HEAD.equals(fields.get(Pseudo.METHOD)) ? HttpMethod.HEAD : HttpMethod.OTHER;
    }

    /**
     * How the body is framed in the text.
     *
     * @param ended whether the stream ended with the fields
     */
    static BodyKind body(FieldBlock fields, boolean ended) {
        if (isTunnel(fields)) {
            return BodyKind.TUNNEL;
        }
        if (fields.contentLength() >= 0) {
            return BodyKind.LENGTH;
        }
        return ended ? BodyKind.NONE : BodyKind.CHUNKED;
    }

    /** Writes the request line and the field lines of a well-formed request. */
    static void write(FieldBlock fields, ByteBuf out) {
        AsciiString protocol = fields.get(Pseudo.PROTOCOL);
        AsciiString authority = fields.get(Pseudo.AUTHORITY);
        FieldBlock.write(protocol != null ? GET : required(fields, Pseudo.METHOD), out)
                .writeByte(' ');
        writeTarget(fields, out);
        FieldBlock.write(VERSION, out);
        if (authority != null) {
            FieldBlock.writeLine(
                    FieldBlock.HOST, authority.subSequence(authority.indexOf('@', 0) + 1), out);
        }
        fields.writeLines(authority == null ? null : FieldBlock.HOST, out);
        if (protocol != null) {
            ByteBufUtil.writeAscii(out, "upgrade: " + protocol + "\r\nconnection: upgrade\r\n");
        }
    }

    /**
     * In absolute form if it can be; {@code OPTIONS *} then has no path (RFC 9112 section 3.2.4).
     */
    private static void writeTarget(FieldBlock fields, ByteBuf out) {
        AsciiString authority = fields.get(Pseudo.AUTHORITY);
        AsciiString path = fields.get(Pseudo.PATH);
        if (path == null) {
            FieldBlock.write(required(fields, Pseudo.AUTHORITY), out);
            return;
        }
        boolean asterisk = path.byteAt(0) == '*';
        if (authority == null || (asterisk && !OPTIONS.equals(fields.get(Pseudo.METHOD)))) {
            FieldBlock.write(path, out);
            return;
        }
        FieldBlock.write(required(fields, Pseudo.SCHEME), out)
                .writeMedium(':' << 16 | '/' << 8 | '/');
        FieldBlock.write(authority, out);
        FieldBlock.write(asterisk ? AsciiString.EMPTY_STRING : path, out);
    }

    private static AsciiString required(FieldBlock fields, Pseudo name) {
        return Check.present(fields.get(name), "pseudo-header");
    }
}
