package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.upstream.check.Conversation.MatchResult;
import io.aplomb.balancer.upstream.health.CheckStatus;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Parser for an AGENT-HELLO frame (HAProxy's SPOE.txt, sections 3.1 and 3.2.5). */
final class SpopResponse {
    private static final int AGENT_HELLO = 101;
    private static final int FLAG_FIN = 1;
    private static final int MIN_FRAME_BYTES = 256;

    /** The frame size that the check's HELLO frame offers. */
    private static final int MAX_FRAME_BYTES = 16_380;

    private static final String INVALID = "invalid frame received";

    private SpopResponse() {}

    /** Evaluates the frame, or returns null if it is incomplete. */
    static @Nullable MatchResult evaluate(ByteBuffer in) {
        if (in.remaining() < Integer.BYTES
                || Integer.toUnsignedLong(in.getInt(0)) > in.remaining() - Integer.BYTES) {
            return null;
        }
        String error;
        try {
            error = validate(in.slice(Integer.BYTES, in.getInt(0)));
        } catch (BufferUnderflowException _) {
            error = INVALID;
        }
        return error == null
                ? new MatchResult(CheckStatus.L7_OK, 0, "SPOA server is ok")
                : new MatchResult(CheckStatus.L7_RESPONSE, 0, error);
    }

    private static @Nullable String validate(ByteBuffer frame) {
        if (frame.get() != AGENT_HELLO) {
            return INVALID;
        }
        if ((frame.getInt() & FLAG_FIN) == 0) {
            return "fragmentation not supported";
        }
        if (frame.getShort() != 0) {
            return INVALID;
        }
        Map<String, Object> items = new HashMap<>();
        while (frame.hasRemaining()) {
            items.put(text(frame, varint(frame)), typed(frame));
        }
        if (!(items.get("version") instanceof String version)) {
            return "version value not found";
        }
        if (!version.strip().equals("2.0")) {
            return "unsupported version";
        }
        if (!(items.get("max-frame-size") instanceof Long size)) {
            return "max-frame-size value not found";
        }
        return size < MIN_FRAME_BYTES || size > MAX_FRAME_BYTES
                ? "max-frame-size too big or too small"
                : null;
    }

    private static Object typed(ByteBuffer in) {
        return switch (in.get() & 0xF) {
            case 2, 3, 4, 5 -> varint(in);
            case 6 -> text(in, 4); // IPv4
            case 7 -> text(in, 16); // IPv6
            case 8, 9 -> text(in, varint(in));
            default -> ""; // null and booleans have no data
        };
    }

    private static String text(ByteBuffer in, long length) {
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[(int) length];
        in.get(bytes);
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static long varint(ByteBuffer in) {
        long value = in.get() & 0xFF;
        boolean more = value >= 0xF0;
        for (int shift = 4; more; shift += 7) {
            long next = in.get() & 0xFF;
            value += next << shift;
            more = next >= 0x80;
        }
        return value;
    }
}
