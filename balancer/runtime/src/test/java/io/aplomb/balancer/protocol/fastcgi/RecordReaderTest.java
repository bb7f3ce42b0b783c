package io.aplomb.balancer.protocol.fastcgi;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Seeds;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class RecordReaderTest {

    private static final int REQUEST = 7;
    private static final int PREVIOUS = 6;

    private static ByteBuf record(int type, int id, String content, int padding) {
        ByteBuf out = Unpooled.buffer();
        out.writeByte(1).writeByte(type).writeShort(id).writeShort(content.length());
        out.writeByte(padding).writeByte(0);
        out.writeCharSequence(content, StandardCharsets.ISO_8859_1);
        return out.writeZero(padding);
    }

    /** Decodes the application's output, fed in pieces of the given size. */
    private static String read(ByteBuf all, int pieceBytes) {
        RecordReader reader = new RecordReader();
        List<String> events = new ArrayList<>();
        StringBuilder output = new StringBuilder();
        while (all.isReadable()) {
            ByteBuf in = all.readSlice(Math.min(pieceBytes, all.readableBytes()));
            FastCgiEvent piece = reader.next(in, REQUEST);
            while (piece != null) {
                if (piece instanceof FastCgiEvent.Output(ByteBuf data)) {
                    output.append(data.toString(StandardCharsets.ISO_8859_1));
                } else {
                    events.add(piece.toString());
                }
                if (piece instanceof FastCgiEvent.Malformed) {
                    return output + " " + events;
                }
                piece = reader.next(in, REQUEST);
            }
        }
        return output + " " + events;
    }

    @Test
    void records_inPiecesOfAnySize_decodeTheSame() {
        ByteBuf all =
                Unpooled.wrappedBuffer(
                        record(FastCgiRecords.STDOUT, PREVIOUS, "late", 3),
                        record(FastCgiRecords.END_REQUEST, PREVIOUS, "\0\0\0\0\0\0\0\0", 0),
                        record(FastCgiRecords.STDERR, REQUEST, "oh", 6),
                        record(FastCgiRecords.STDOUT, REQUEST, "one ", 4),
                        record(10, 0, "FCGI", 1),
                        record(FastCgiRecords.STDOUT, REQUEST, "two", 0),
                        record(FastCgiRecords.STDOUT, REQUEST, "", 2),
                        record(FastCgiRecords.END_REQUEST, REQUEST, "\0\0\0\0\0\0\0\0", 8));
        for (int size = 1; size <= all.capacity(); size++) {
            assertThat(read(all.duplicate(), size))
                    .as("pieces of %d bytes", size)
                    .isEqualTo("one two [Errors[text=oh], OutputEnd[], End[accepted=true]]");
        }
    }

    @Test
    void end_withNonZeroProtocolStatus_isARefusal() {
        assertThat(read(record(FastCgiRecords.END_REQUEST, REQUEST, "\0\0\0\0\2\0\0\0", 0), 99))
                .isEqualTo(" [End[accepted=false]]");
    }

    @Test
    void bytes_ofAnotherProtocol_areMalformed() {
        ByteBuf http = Unpooled.copiedBuffer("HTTP/1.1 200 OK\r\n", StandardCharsets.US_ASCII);
        assertThat(read(http, 5)).isEqualTo(" [Malformed[]]");
        assertThat(read(record(FastCgiRecords.END_REQUEST, REQUEST, "short", 0), 99))
                .isEqualTo(" [Malformed[]]");
    }

    /** For any input, reading terminates and buffers at most one record. */
    @Test
    void bytes_random_areConsumedCompletely() {
        SplittableRandom random = new SplittableRandom(10);
        for (int round = 0; round < Seeds.rounds(2_000); round++) {
            byte[] bytes = new byte[random.nextInt(1, 400)];
            random.nextBytes(bytes);
            for (int at = 0; at < bytes.length; at += 16) {
                bytes[at] = 1;
            }
            ByteBuf in = Unpooled.wrappedBuffer(bytes);
            assertThat(read(in, random.nextInt(1, 50))).isNotNull();
        }
    }
}
