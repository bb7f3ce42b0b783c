package io.aplomb.balancer.protocol.http2;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.util.AsciiString;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The decoded fields of a HEADERS frame, checked so that each stays one field in HTTP/1.1 (RFC 9113
 * sections 8.2 and 8.3). One object is filled again for each frame of a connection. Pure.
 */
final class FieldBlock {

    /** What belongs to one hop of HTTP/1.1 and has no place in HTTP/2: section 8.2.2. */
    static final List<String> CONNECTION_SPECIFIC =
            List.of("connection", "keep-alive", "proxy-connection", "transfer-encoding", "upgrade");

    static final int CRLF = '\r' << 8 | '\n';
    static final AsciiString HOST = AsciiString.cached("host");

    private static final AsciiString COOKIE = AsciiString.cached("cookie");
    private static final AsciiString CONTENT_LENGTH = AsciiString.cached("content-length");
    private static final AsciiString TE = AsciiString.cached("te");
    private static final Alphabet NAME = new Alphabet("[" + Alphabet.TOKEN + "]");
    private static final Alphabet VALUE = new Alphabet("[^\0\r\n]");
    private static final Pseudo[] PSEUDO = Pseudo.values();
    private static final int SEPARATOR_BYTES = 4;

    /** So many cannot overflow a long. */
    private static final int MAX_DIGITS = 18;

    /** The pseudo-header fields. */
    enum Pseudo {
        METHOD,
        SCHEME,
        AUTHORITY,
        PATH,
        PROTOCOL,
        STATUS;

        private final AsciiString wire = AsciiString.cached(":" + name().toLowerCase(Locale.ROOT));
    }

    private final Map<Pseudo, AsciiString> pseudo = new EnumMap<>(Pseudo.class);
    private final List<AsciiString> names = new ArrayList<>();
    private final List<AsciiString> values = new ArrayList<>();
    private long contentLength = -1;
    private int textBytes;
    private boolean malformed;

    void clear() {
        pseudo.clear();
        names.clear();
        values.clear();
        contentLength = -1;
        textBytes = 0;
        malformed = false;
    }

    void add(AsciiString name, AsciiString value) {
        textBytes += name.length() + value.length() + SEPARATOR_BYTES;
        boolean valid =
                !name.isEmpty()
                        && (value.isEmpty() || VALUE.covers(value))
                        && (name.byteAt(0) == ':'
                                ? addPseudo(name, value)
                                : addRegular(name, value));
        malformed |= !valid;
    }

    private boolean addPseudo(AsciiString name, AsciiString value) {
        for (Pseudo known : PSEUDO) {
            if (known.wire.equals(name)) {
                return names.isEmpty() && pseudo.put(known, value) == null;
            }
        }
        return false;
    }

    private boolean addRegular(AsciiString name, AsciiString value) {
        if (name.equals(CONTENT_LENGTH)) {
            if (contentLength >= 0) {
                return number(value) == contentLength;
            }
            contentLength = number(value);
            if (contentLength < 0) {
                return false;
            }
        }
        if (name.equals(HOST) && isRequest() && names.contains(HOST)) {
            return true; // the first one counts
        }
        names.add(name);
        values.add(value);
        return isName(name) && (!name.equals(TE) || value.contentEqualsIgnoreCase("trailers"));
    }

    private boolean isRequest() {
        return pseudo.containsKey(Pseudo.METHOD);
    }

    /** The decoder has left fields out. */
    void truncated() {
        malformed = true;
    }

    boolean isMalformed() {
        return malformed;
    }

    @Nullable AsciiString get(Pseudo name) {
        return pseudo.get(name);
    }

    int pseudoCount() {
        return pseudo.size();
    }

    /** The declared length in bytes, or -1. */
    long contentLength() {
        return contentLength;
    }

    /** About how many bytes all fields take as lines. */
    int textBytes() {
        return textBytes;
    }

    /**
     * Writes a line for each regular field but those of one name; cookies are joined (section
     * 8.2.3).
     */
    void writeLines(@Nullable AsciiString omitted, ByteBuf out) {
        int firstCookie = -1;
        for (int i = 0; i < names.size(); i++) {
            AsciiString name = names.get(i);
            if (name.equals(COOKIE) && isRequest()) {
                firstCookie = firstCookie < 0 ? i : firstCookie;
            } else if (!name.equals(omitted)) {
                writeLine(name, values.get(i), out);
            }
        }
        if (firstCookie < 0) {
            return;
        }
        for (int i = firstCookie; i < names.size(); i++) {
            if (names.get(i).equals(COOKIE)) {
                ByteBufUtil.writeAscii(out, i == firstCookie ? "cookie: " : "; ");
                write(values.get(i), out);
            }
        }
        out.writeShort(CRLF);
    }

    /** The fields as trailer lines, each with its CRLF; null if they may not be trailers. */
    @Nullable String asTrailers() {
        if (malformed || !pseudo.isEmpty() || contentLength >= 0 || names.contains(HOST)) {
            return null;
        }
        ByteBuf lines = Unpooled.wrappedBuffer(new byte[textBytes]).clear();
        for (int i = 0; i < names.size(); i++) {
            writeLine(names.get(i), values.get(i), lines);
        }
        return lines.toString(StandardCharsets.ISO_8859_1);
    }

    static void writeLine(AsciiString name, AsciiString value, ByteBuf out) {
        write(name, out).writeShort(':' << 8 | ' ');
        write(value, out).writeShort(CRLF);
    }

    static ByteBuf write(AsciiString text, ByteBuf out) {
        return out.writeBytes(text.array(), text.arrayOffset(), text.length());
    }

    /** The value of decimal digits; -1 for anything else. */
    static long number(AsciiString digits) {
        long number = 0;
        for (int i = 0; i < digits.length(); i++) {
            int digit = digits.byteAt(i) - '0';
            if (digit < 0 || digit > 9 || i == MAX_DIGITS) {
                return -1;
            }
            number = 10 * number + digit;
        }
        return digits.isEmpty() ? -1 : number;
    }

    /** A token without capitals that HTTP/2 allows. */
    private static boolean isName(AsciiString name) {
        for (int i = 0; i < CONNECTION_SPECIFIC.size(); i++) {
            if (name.contentEquals(CONNECTION_SPECIFIC.get(i))) {
                return false;
            }
        }
        return NAME.covers(name);
    }
}
