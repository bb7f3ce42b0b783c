package io.aplomb.balancer.protocol.http2;

import io.aplomb.balancer.protocol.http2.FieldBlock.Pseudo;
import io.aplomb.base.Check;
import io.aplomb.http.BodyKind;
import io.aplomb.http.HttpMethod;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.util.AsciiString;

/**
 * Translation of an HTTP/2 request head into HTTP/1.1 syntax, keeping the version 2.0 (RFC 9113
 * section 8.3.1; RFC 8441 section 5 for extended CONNECT). Performs no I/O.
 */
final class RequestTranslation {

    private static final AsciiString VERSION = AsciiString.cached(" HTTP/2.0\r\n");
    private static final AsciiString GET = AsciiString.cached("GET");
    private static final AsciiString HEAD = AsciiString.cached("HEAD");
    private static final AsciiString CONNECT = AsciiString.cached("CONNECT");
    private static final AsciiString OPTIONS = AsciiString.cached("OPTIONS");

    private static final CharacterClass METHOD =
            new CharacterClass("[" + CharacterClass.TOKEN + "A-Z]");
    private static final CharacterClass PROTOCOL =
            new CharacterClass("[" + CharacterClass.TOKEN + "A-Z/]");
    private static final CharacterClass SCHEME = new CharacterClass("[-+.a-zA-Z0-9]");
    private static final CharacterClass AUTHORITY = new CharacterClass("[^\\p{Cntrl} /?#]");
    private static final CharacterClass PATH = new CharacterClass("[^\\p{Cntrl} ]");

    private RequestTranslation() {}

    /**
     * Returns whether the request has the pseudo-header fields that its kind requires, and no
     * malformed field.
     */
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
                && PATH.matchesAll(path)
                && (path.byteAt(0) == '/' || path.contentEquals("*"))
                && (protocol == null
                        || (authority != null && isTunnel(fields) && isProtocol(protocol)));
    }

    /**
     * Returns whether the pseudo-header fields are free of characters that would shift the
     * boundaries within the request line. The HTTP/1.1 parser checks the rest.
     */
    static boolean fitsRequestLine(FieldBlock fields) {
        AsciiString scheme = fields.get(Pseudo.SCHEME);
        AsciiString authority = fields.get(Pseudo.AUTHORITY);
        return METHOD.matchesAll(required(fields, Pseudo.METHOD))
                && (scheme == null
                        || (SCHEME.matchesAll(scheme) && Character.isLetter(scheme.charAt(0))))
                && (authority == null || AUTHORITY.matchesAll(authority));
    }

    /**
     * Validates {@code :protocol}. Rejects h2c, whose tunnel would let requests bypass all rules.
     */
    private static boolean isProtocol(AsciiString protocol) {
        return PROTOCOL.matchesAll(protocol) && !protocol.contentEqualsIgnoreCase("h2c");
    }

    private static boolean isTunnel(FieldBlock fields) {
        return CONNECT.equals(fields.get(Pseudo.METHOD));
    }

    /** Returns the method, distinguishing only those that affect the response's framing. */
    static HttpMethod method(FieldBlock fields) {
        if (isTunnel(fields) && fields.get(Pseudo.PROTOCOL) == null) {
            return HttpMethod.CONNECT;
        }
        return HEAD.equals(fields.get(Pseudo.METHOD)) ? HttpMethod.HEAD : HttpMethod.OTHER;
    }

    /**
     * Returns the HTTP/1.1 framing of the body.
     *
     * @param ended whether the stream ended with the head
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
     * Writes the target, in absolute-form if possible. {@code OPTIONS *} then has no path (RFC 9112
     * section 3.2.4).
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
