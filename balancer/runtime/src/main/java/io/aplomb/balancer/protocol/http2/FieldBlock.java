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
 * Decoded fields of a HEADERS frame, validated so that each remains a single field in HTTP/1.1 (RFC
 * 9113 sections 8.2 and 8.3). One instance is refilled for every frame of a connection. Performs no
 * I/O.
 */
final class FieldBlock {

    /** Connection-specific HTTP/1.1 fields, which HTTP/2 forbids (section 8.2.2). */
    static final List<String> CONNECTION_SPECIFIC =
            List.of("connection", "keep-alive", "proxy-connection", "transfer-encoding", "upgrade");

    static final int CRLF = '\r' << 8 | '\n';
    static final AsciiString HOST = AsciiString.cached("host");

    private static final AsciiString COOKIE = AsciiString.cached("cookie");
    private static final AsciiString CONTENT_LENGTH = AsciiString.cached("content-length");
    private static final AsciiString TE = AsciiString.cached("te");
    private static final CharacterClass NAME = new CharacterClass("[" + CharacterClass.TOKEN + "]");
    private static final CharacterClass VALUE = new CharacterClass("[^\0\r\n]");
    private static final Pseudo[] PSEUDO = Pseudo.values();
    private static final int SEPARATOR_BYTES = 4;

    /** This many digits cannot overflow a long. */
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
                        && (value.isEmpty() || VALUE.matchesAll(value))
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
            return true; // keep only the first
        }
        names.add(name);
        values.add(value);
        return isName(name) && (!name.equals(TE) || value.contentEqualsIgnoreCase("trailers"));
    }

    private boolean isRequest() {
        return pseudo.containsKey(Pseudo.METHOD);
    }

    /** Marks the block as malformed because the decoder omitted fields. */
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

    /** Returns the declared length in bytes, or -1. */
    long contentLength() {
        return contentLength;
    }

    /** Returns the approximate size of all fields as HTTP/1.1 lines. */
    int textBytes() {
        return textBytes;
    }

    /**
     * Writes a line for each regular field except those named {@code omitted}. Cookies are joined
     * (section 8.2.3).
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

    /**
     * Returns the fields as trailer lines, each with its CRLF, or null if they are not valid
     * trailers.
     */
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

    /** Parses a decimal number. Returns -1 if the text is not one. */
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

    /** Returns whether the name is a lower-case token that HTTP/2 allows. */
    private static boolean isName(AsciiString name) {
        for (int i = 0; i < CONNECTION_SPECIFIC.size(); i++) {
            if (name.contentEquals(CONNECTION_SPECIFIC.get(i))) {
                return false;
            }
        }
        return NAME.matchesAll(name);
    }
}
