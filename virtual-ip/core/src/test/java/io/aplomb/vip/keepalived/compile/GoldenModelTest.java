package io.aplomb.vip.keepalived.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.Bytes;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import io.aplomb.testkit.GoldenFiles;
import io.aplomb.testkit.RecordDump;
import io.aplomb.vip.keepalived.KeepalivedFiles;
import io.aplomb.vip.keepalived.LoadOptions;
import io.aplomb.vip.keepalived.MemoryFiles;
import io.aplomb.vip.keepalived.TestConfigs;
import io.aplomb.vip.model.VrrpConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Golden tests of the diagnostics and model for a corpus of configurations, including those of the
 * course and the thesis. After an intended change, run with {@code APLOMB_GOLDEN_RECORD=true} and
 * review the diff.
 */
final class GoldenModelTest {

    private static final Path CORPUS =
            Path.of("src/test/resources/io/aplomb/vip/keepalived/golden");

    /** The course's script, reduced to the relevant part: it reads $3. */
    private static final String NOTIFY_SCRIPT =
            """
            #!/bin/bash
            # $9 in a comment
            TYPE=$1
            NAME=$2
            STATE=$3
            case $STATE in "master") echo 'not $8' ;; esac
            """;

    static Stream<Path> configurations() throws IOException {
        try (Stream<Path> files = Files.list(CORPUS)) {
            return files
                    .filter(file -> file.toString().endsWith(".conf"))
                    .sorted()
                    .toList()
                    .stream();
        }
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void load_configuration_matchesGoldenFile(Path file) throws IOException {
        String name = String.valueOf(file.getFileName());
        KeepalivedFiles files =
                new MemoryFiles(
                        Map.of(
                                name,
                                Files.readString(file),
                                "/etc/keepalived/notify.sh",
                                NOTIFY_SCRIPT,
                                "/etc/iproute2/rt_tables",
                                "# names\n300 slow\n"));
        LoadResult result = KeepalivedConfig.load(name, files, LoadOptions.forHost("lb1", 1));
        VrrpConfig config = result.config();
        String output =
                TestConfigs.render(result)
                        + "-- model\n"
                        + (config == null ? "none\n" : dump(config));
        Path expected = file.resolveSibling(name + ".expected");
        if (GoldenFiles.isRecording()) {
            Files.writeString(expected, output);
        }
        assertThat(output).isEqualTo(Files.readString(expected));
    }

    private static String dump(Record model) {
        return RecordDump.of(model, GoldenModelTest::inline, SourcePosition.class::isInstance);
    }

    private static @Nullable String inline(Object value) {
        return switch (value) {
            case IpAddress _, IpNetwork _ -> value.toString();
            case Bytes bytes -> bytes.length() + " octets";

            default -> null;
        };
    }
}
