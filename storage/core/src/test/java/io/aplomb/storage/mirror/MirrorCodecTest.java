package io.aplomb.storage.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.aplomb.storage.mirror.proto.MirrorProto;
import io.aplomb.testkit.RecordedBytes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Pins the stored format. The samples have every constant, so a new one needs a new format. */
final class MirrorCodecTest {

    @Test
    void samples_keepTheirBytes() throws IOException {
        RecordedBytes.assertMessagesPinned(
                "storage/core/src/test/resources/io/aplomb/storage/mirror/mirror-2.hex",
                samples(),
                each -> MirrorCodec.encode(each).toByteArray(),
                bytes -> MirrorCodec.decode(ByteString.copyFrom(bytes)));
    }

    @Test
    void decode_unknownKindOfEvent_keepsTheEntry() throws IOException {
        Mirror sample = samples().getFirst();
        var stored = MirrorProto.Mirror.parseFrom(MirrorCodec.encode(sample)).toBuilder();
        stored.setHistory(0, stored.getHistory(0).toBuilder().setKindValue(999));

        Mirror read = MirrorCodec.decode(stored.build().toByteString());

        assertThat(read.history().getFirst().kind()).isEqualTo(MirrorEvent.Kind.UNKNOWN);
        assertThat(read)
                .usingRecursiveComparison()
                .ignoringFields("history.kind")
                .isEqualTo(sample);
    }

    private static List<Mirror> samples() {
        return Stream.of(
                        new MirrorPhase.Following(),
                        new MirrorPhase.Rejoining(),
                        new MirrorPhase.Held(21),
                        new MirrorPhase.SwitchingOver(22, 23, List.of("a")),
                        new MirrorPhase.Drained(24),
                        new MirrorPhase.FailingOver())
                .map(phase -> mirror(phase, phase instanceof MirrorPhase.Following))
                .toList();
    }

    private static Mirror mirror(MirrorPhase phase, boolean full) {
        return new Mirror(
                new MirrorSettings("files", "id", Map.of("interval", "5", "max-lag", "60")),
                11,
                new End(1, List.of("a", "b"), "/one"),
                new End(2, List.of("c"), "/two"),
                phase,
                Optional.of(new Mirror.Receiver("c", 12)).filter(_ -> full),
                13,
                full,
                Optional.of(new Mirror.Remote(2, List.of("c"))).filter(_ -> full),
                Stream.of(MirrorEvent.Kind.values())
                        .filter(_ -> full)
                        .map(kind -> new MirrorEvent(31, 32, kind, kind.name()))
                        .toList());
    }
}
