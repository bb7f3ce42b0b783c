package io.aplomb.balancer.expr.fetch;

import io.aplomb.balancer.expr.facts.Payload;
import io.aplomb.balancer.expr.value.ByteStrings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * ClientHello parsed from a client's first TLS record without terminating TLS (RFC 8446 sections
 * 4.1.2 and 5.1).
 *
 * @param outcome whether the data is a complete ClientHello
 * @param version the handshake's major and minor version: 0x0303 for TLS 1.2 and 1.3
 * @param serverName the host in the server_name extension (RFC 6066 section 3), or null
 * @param alpn the protocols in the ALPN extension (RFC 7301)
 * @param hasCurves whether the supported_groups extension is present
 * @param ticket 0 without a session_ticket extension, 1 with an empty one, 2 with a ticket
 */
record ClientHello(
        Outcome outcome,
        int version,
        @Nullable String serverName,
        List<String> alpn,
        boolean hasCurves,
        int ticket) {

    enum Outcome {
        /** The data is a complete ClientHello. */
        COMPLETE,
        /** More bytes are needed to decide. */
        PARTIAL,
        /** The data is not a ClientHello. */
        OTHER
    }

    private static final int HANDSHAKE = 0x16;
    private static final int CLIENT_HELLO = 1;
    private static final int RECORD_HEADER = 5;
    private static final int MIN_RECORD = 47;
    private static final int SERVER_NAME = 0;
    private static final int SUPPORTED_GROUPS = 10;
    private static final int ALPN = 16;
    private static final int SESSION_TICKET = 35;

    private static final ClientHello PARTIAL = of(Outcome.PARTIAL);
    private static final ClientHello OTHER = of(Outcome.OTHER);

    private static ClientHello of(Outcome outcome) {
        return new ClientHello(outcome, 0, null, List.of(), false, 0);
    }

    /** Parses the available data. Never throws, whatever the input. */
    static ClientHello read(@Nullable Payload payload) {
        if (payload == null || payload.length() == 0) {
            return PARTIAL;
        }
        if (payload.byteAt(0) != HANDSHAKE) {
            return OTHER;
        }
        if (payload.length() < RECORD_HEADER) {
            return PARTIAL;
        }
        int recordLength = payload.byteAt(3) << 8 | payload.byteAt(4);
        if (payload.byteAt(1) < 3 || recordLength < MIN_RECORD) {
            return OTHER;
        }
        if (payload.length() > RECORD_HEADER && payload.byteAt(RECORD_HEADER) != CLIENT_HELLO) {
            return OTHER;
        }
        if (payload.length() < RECORD_HEADER + recordLength) {
            return PARTIAL;
        }
        return hello(new Cursor(payload.slice(RECORD_HEADER, recordLength)));
    }

    private static ClientHello hello(Cursor in) {
        in.skip(4);
        int version = in.number(2);
        in.skip(32);
        in.skip(in.number(1));
        in.skip(in.number(2));
        in.skip(in.number(1));
        if (in.failed) {
            return OTHER;
        }
        String serverName = null;
        List<String> alpn = List.of();
        boolean curves = false;
        int ticket = 0;
        if (in.remaining() >= 2) {
            in.skip(2);
        }
        while (in.remaining() >= 4) {
            int type = in.number(2);
            Cursor extension = in.slice(in.number(2));
            switch (type) {
                case SERVER_NAME -> serverName = serverName(extension);
                case ALPN -> alpn = alpn(extension);
                case SUPPORTED_GROUPS -> curves = true;
                case SESSION_TICKET -> ticket = extension.remaining() > 0 ? 2 : 1;
                default -> {}
            }
        }
        return new ClientHello(Outcome.COMPLETE, version, serverName, alpn, curves, ticket);
    }

    private static @Nullable String serverName(Cursor extension) {
        extension.skip(2);
        boolean hostName = extension.number(1) == 0;
        String name = extension.text(extension.number(2));
        return hostName && !extension.failed ? name : null;
    }

    private static List<String> alpn(Cursor extension) {
        extension.skip(2);
        List<String> all = new ArrayList<>();
        while (extension.remaining() > 0 && !extension.failed) {
            all.add(extension.text(extension.number(1)));
        }
        return extension.failed ? List.of() : all;
    }

    /** Sequential reader that returns zeros and sets {@code failed} when it runs past the end. */
    private static final class Cursor {
        private final byte[] bytes;
        private int at;
        boolean failed;

        Cursor(byte[] bytes) {
            this.bytes = bytes;
        }

        int remaining() {
            return bytes.length - at;
        }

        void skip(int count) {
            if (count > remaining()) {
                failed = true;
                at = bytes.length;
            } else {
                at += count;
            }
        }

        int number(int byteCount) {
            int value = 0;
            for (int i = 0; i < byteCount; i++) {
                if (at == bytes.length) {
                    failed = true;
                    return 0;
                }
                value = value << 8 | (bytes[at++] & 0xFF);
            }
            return value;
        }

        String text(int length) {
            int start = at;
            skip(length);
            return failed ? "" : ByteStrings.text(bytes, start, length);
        }

        Cursor slice(int length) {
            int start = at;
            skip(length);
            return new Cursor(Arrays.copyOfRange(bytes, Math.min(start, at), at));
        }
    }
}
