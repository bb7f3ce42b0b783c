package io.aplomb.cluster.path;

import com.google.protobuf.ByteString;
import io.aplomb.testkit.RecordedBytes;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Pins the stored format. */
final class PathCodecTest {
    @Test
    void exclusions_keepTheirBytes() throws IOException {
        RecordedBytes.assertMessagesPinned(
                "cluster/core/src/test/resources/io/aplomb/cluster/path/exclusions-2.hex",
                Stream.of(PathFault.Kind.values())
                        .map(kind -> new Exclusions(7, Map.of("a", new PathFault(kind, "b"))))
                        .toList(),
                exclusions -> PathCodec.encode(exclusions).toByteArray(),
                bytes -> PathCodec.exclusions(ByteString.copyFrom(bytes)));
    }
}
