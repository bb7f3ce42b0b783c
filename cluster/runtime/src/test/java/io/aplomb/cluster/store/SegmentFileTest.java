package io.aplomb.cluster.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.cluster.store.ratis.SegmentFile;
import io.aplomb.cluster.store.ratis.SegmentFile.Damage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
class SegmentFileTest {
    private static final StoreIdentity IDENTITY =
            new StoreIdentity("test", 1, new MemberId("n1", "a"));
    private static final int PREALLOCATED = 4096;

    @TempDir Path directory;

    private byte[] segment = {};
    private int[] starts = {};

    /** Builds a header and five entries, starting at index 10. */
    @BeforeEach
    void fill() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes("RaftLog1".getBytes(StandardCharsets.US_ASCII));
        starts = new int[6];
        for (int i = 0; i < 5; i++) {
            starts[i] = out.size();
            out.writeBytes(frame(10 + i, "command number " + i + " ".repeat(i * 50) + "end"));
        }
        starts[5] = out.size();
        segment = out.toByteArray();
    }

    private static byte[] frame(long index, String command) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        LogEntryProto.newBuilder()
                .setTerm(3)
                .setIndex(index)
                .setStateMachineLogEntry(
                        StateMachineLogEntryProto.newBuilder()
                                .setLogData(ByteString.copyFromUtf8(command)))
                .build()
                .writeDelimitedTo(out);
        CRC32C checksum = new CRC32C();
        checksum.update(out.toByteArray());
        out.writeBytes(ByteBuffer.allocate(4).putInt((int) checksum.getValue()).array());
        return out.toByteArray();
    }

    private Path open() {
        return directory.resolve("log_inprogress_10");
    }

    private SegmentFile read(byte[] bytes) throws IOException {
        Files.write(open(), bytes);
        return SegmentFile.readAll(directory).getFirst();
    }

    @Test
    void completeFile_withAndWithoutZeroPadding_isValid() throws IOException {
        for (byte[] bytes : List.of(segment, Arrays.copyOf(segment, PREALLOCATED))) {
            SegmentFile read = read(bytes);
            assertThat(read.damage()).isEmpty();
            assertThat(read.entries())
                    .extracting(LogEntryProto::getIndex)
                    .containsExactly(10L, 11L, 12L, 13L, 14L);
        }
    }

    @Test
    void cutAnywhereInTheLastEntry_isTorn() throws IOException {
        for (int cut = starts[4] + 1; cut < segment.length; cut++) {
            byte[] ended = Arrays.copyOf(segment, cut);
            for (byte[] bytes : List.of(ended, Arrays.copyOf(ended, PREALLOCATED))) {
                SegmentFile read = read(bytes);
                assertThat(read.entries()).hasSize(4);
                assertThat(read.damage())
                        .as("cut at %d", cut)
                        .contains(new Damage(starts[4], true));
            }
        }
    }

    @Test
    void anyByteChangedBeforeTheLastEntry_isDamage() throws IOException {
        for (int at = 0; at < starts[4]; at++) {
            for (int bit : new int[] {0x01, 0x40, 0x80}) {
                byte[] bytes = segment.clone();
                bytes[at] ^= (byte) bit;
                SegmentFile read = read(Arrays.copyOf(bytes, PREALLOCATED));
                assertThat(read.damage())
                        .as("byte %d", at)
                        .hasValueSatisfying(damage -> assertThat(damage.torn()).isFalse());
            }
        }
    }

    @Test
    void lastEntryWholeAndChanged_isDamageAndNotTorn() throws IOException {
        for (int at = starts[4] + 3; at < segment.length; at++) {
            byte[] bytes = segment.clone();
            bytes[at] ^=
                    // a zero could be a byte that was never written
                    (byte) (bytes[at] == 0x10 ? 0x20 : 0x10);
            assertThat(read(bytes).damage())
                    .as("byte %d", at)
                    .contains(new Damage(starts[4], false));
        }
    }

    @Test
    void sectorMissingFromTheLastEntry_isTorn_unlessAnEntryFollows() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(segment);
        out.writeBytes(frame(15, "x".repeat(2000)));
        byte[] last = Arrays.copyOf(out.toByteArray(), PREALLOCATED);
        out.writeBytes(frame(16, "next"));
        byte[] followed = Arrays.copyOf(out.toByteArray(), PREALLOCATED);
        for (int sector = starts[5] / 512; sector < starts[5] / 512 + 3; sector++) {
            for (byte[] whole : List.of(last, followed)) {
                byte[] bytes = whole.clone();
                Arrays.fill(bytes, Math.max(starts[5], sector * 512), (sector + 1) * 512, (byte) 0);
                assertThat(read(bytes).damage())
                        .contains(new Damage(starts[5], Arrays.equals(whole, last)));
            }
        }
    }

    @Test
    void entryAfterZeros_isDamage() throws IOException {
        byte[] bytes = Arrays.copyOf(segment, PREALLOCATED);
        Arrays.fill(bytes, starts[2], starts[3], (byte) 0);
        assertThat(read(bytes).damage()).contains(new Damage(starts[2], false));
    }

    @Test
    void check_removesTheTornEndAndKeepsTheRest() throws IOException {
        Files.write(
                open(), Arrays.copyOf(Arrays.copyOf(segment, segment.length - 7), PREALLOCATED));
        LogCheck.checkAndRepair(directory, IDENTITY);
        assertThat(Files.readAllBytes(open())).isEqualTo(Arrays.copyOf(segment, starts[4]));
    }

    @Test
    void check_incompleteHeader_deletesTheFile() throws IOException {
        Files.write(open(), new byte[] {'R', 'a', 'f'});
        LogCheck.checkAndRepair(directory, IDENTITY);
        assertThat(open()).doesNotExist();
    }

    @Test
    void check_tornClosedSegment_isRefusedWithARemedy() throws IOException {
        Files.write(directory.resolve("log_10-14"), Arrays.copyOf(segment, segment.length - 7));
        assertThatThrownBy(() -> LogCheck.checkAndRepair(directory, IDENTITY))
                .isInstanceOf(StoreDamagedException.class)
                .hasMessageContaining("log_10-14")
                .hasMessageContaining("byte " + starts[4])
                .hasMessageContaining("aplomb cluster join MEMBER --force");
    }

    @Test
    void check_tornSegmentThatIsNotTheLast_isRefused() throws IOException {
        Files.write(open(), Arrays.copyOf(segment, segment.length - 7));
        Files.write(
                directory.resolve("log_inprogress_15"),
                "RaftLog1".getBytes(StandardCharsets.US_ASCII));
        assertThatThrownBy(() -> LogCheck.checkAndRepair(directory, IDENTITY))
                .isInstanceOf(StoreDamagedException.class);
    }

    @Test
    void check_segmentMissingOrShort_isRefused() throws IOException {
        Files.write(directory.resolve("log_10-14"), segment);
        Files.write(
                directory.resolve("log_inprogress_20"),
                "RaftLog1".getBytes(StandardCharsets.US_ASCII));
        assertThatThrownBy(() -> LogCheck.checkAndRepair(directory, IDENTITY))
                .isInstanceOf(StoreDamagedException.class)
                .hasMessageContaining("missing");
        Files.delete(directory.resolve("log_inprogress_20"));
        Files.write(directory.resolve("log_10-14"), Arrays.copyOf(segment, starts[4]));
        assertThatThrownBy(() -> LogCheck.checkAndRepair(directory, IDENTITY))
                .isInstanceOf(StoreDamagedException.class)
                .hasMessageContaining("fewer");
    }
}
