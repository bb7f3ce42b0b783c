package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.protocol.http2.Frames;
import io.aplomb.testkit.Wire;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Encoder and matcher for HTTP/2 frames in the notation of {@code transcripts/README.md}. */
final class TranscriptFrames {
    private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
    private static final String PREFACE_MARK = "{PRI}";
    private static final Pattern FRAME =
            Pattern.compile("\\{(\\w+) (\\d+)( END| ACK)? ?(.*?)}", Pattern.DOTALL);
    private static final List<String> TYPES =
            List.of("DATA HEADERS PRIORITY RST SETTINGS PUSH PING GOAWAY WINDOW".split(" "));
    private static final int HEAD_BYTES = 9;

    private record Frame(int stream, String text) {}

    private TranscriptFrames() {}

    static boolean isNotation(String text) {
        return text.startsWith(PREFACE_MARK) || FRAME.matcher(text).lookingAt();
    }

    static String toWire(String text) {
        return FRAME.matcher(text.replace(PREFACE_MARK, PREFACE))
                .replaceAll(frame -> Matcher.quoteReplacement(encode(frame)));
    }

    /**
     * Reads as many frames as the text contains and compares them. Only the order within each
     * stream matters.
     */
    static void expect(Wire wire, String text) {
        if (text.startsWith(PREFACE_MARK)) {
            wire.expect(PREFACE);
        }
        List<String> expected = FRAME.matcher(text).results().map(MatchResult::group).toList();
        assertThat(
                        expected.stream()
                                .map(_ -> read(wire))
                                .sorted(Comparator.comparingInt(Frame::stream))
                                .map(Frame::text))
                .containsExactlyElementsOf(expected);
    }

    private static String encode(MatchResult frame) {
        int type = TYPES.indexOf(frame.group(1));
        int flags =
                (frame.group(3) == null ? 0 : Frames.END_STREAM)
                        | (type == Frames.HEADERS ? Frames.END_HEADERS : 0);
        String text = frame.group(4);
        String payload =
                switch (type) {
                    case Frames.DATA -> text;
                    case Frames.HEADERS ->
                            each(text, "\r\n", pair -> Frames.field(pair[0], pair[1]));
                    case Frames.SETTINGS ->
                            each(text, " ", pair -> number(pair[0]).substring(2) + number(pair[1]));
                    default -> each(text, " ", value -> number(value[0]));
                };
        return Frames.frame(type, flags, Integer.parseInt(frame.group(2)), payload);
    }

    private static String each(String text, String separator, Function<String[], String> encoder) {
        return text.isEmpty()
                ? ""
                : Stream.of(text.split(separator))
                        .map(item -> encoder.apply(item.split("=", 2)))
                        .collect(Collectors.joining());
    }

    private static String number(String digits) {
        return Frames.number(Integer.parseInt(digits));
    }

    private static Frame read(Wire wire) {
        ByteBuf head = Unpooled.wrappedBuffer(wire.readBytes(HEAD_BYTES));
        ByteBuf payload = Unpooled.wrappedBuffer(wire.readBytes(head.readMedium()));
        int type = head.readByte();
        boolean flagged = (head.readByte() & Frames.END_STREAM) != 0;
        int stream = head.readInt();
        String flag = stream == 0 ? " ACK" : " END";
        String text =
                TYPES.get(type)
                        + " "
                        + stream
                        + (flagged ? flag : "")
                        + " "
                        + decode(type, payload);
        return new Frame(stream, "{" + text.replaceAll(" \\z", "") + "}");
    }

    private static String decode(int type, ByteBuf payload) {
        if (type == Frames.DATA) {
            return payload.toString(StandardCharsets.ISO_8859_1);
        }
        if (type == Frames.HEADERS) {
            return fields(payload);
        }
        List<String> values = new ArrayList<>();
        while (payload.isReadable()) {
            values.add(
                    (type == Frames.SETTINGS ? payload.readShort() + "=" : "") + payload.readInt());
        }
        if (type == Frames.SETTINGS) {
            values.sort(null);
        }
        return String.join(" ", values);
    }

    /** Decodes a field block on its own, since the proxy uses no dynamic table. */
    private static String fields(ByteBuf block) {
        List<String> fields = new ArrayList<>();
        try {
            new DefaultHttp2HeadersDecoder(false)
                    .decodeHeaders(1, block)
                    .forEach(field -> fields.add(field.getKey() + "=" + field.getValue()));
        } catch (Http2Exception malformed) {
            throw new AssertionError(malformed);
        }
        return String.join("\r\n", fields);
    }
}
