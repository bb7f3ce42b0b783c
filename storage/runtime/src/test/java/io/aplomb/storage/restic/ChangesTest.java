package io.aplomb.storage.restic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ChangesTest {
    private static final String END = "{\"message_type\":\"statistics\",\"changed_files\":1}\n";

    private static String line(String modifier, String path) {
        return "{\"message_type\":\"change\",\"path\":\"%s\",\"modifier\":\"%s\"}\n"
                .formatted(path, modifier);
    }

    private static String added(String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> line("+", prefix + i))
                .collect(Collectors.joining());
    }

    private static List<String> patterns(String output) throws IOException {
        return Changes.parse(new BufferedReader(new StringReader(output))).patterns();
    }

    @Test
    void patterns_nameWhatIsNewOrDiffers() throws IOException {
        String output =
                line("U", "/d/")
                        + line("M", "/d/a[1]")
                        + line("-", "/gone")
                        + line("+", "/n/")
                        + line("+", "/n/x")
                        + line("U", "/caf\\ufffd\\ufffd");

        assertThat(patterns(output + END)).containsExactly("/caf*", "/d/a\\[1\\]", "/n");
    }

    @Test
    void patterns_ofTooManyFiles_nameTheirDirectory() throws IOException {
        assertThat(patterns(line("M", "/a/b") + added("/sessions/", 50_000) + END))
                .containsExactly("/a/b", "/sessions");
        assertThat(patterns(added("/", Changes.MAX_PATHS + 1) + line("M", "/a/b") + END))
                .containsExactly("/*");
        assertThat(patterns(added("/" + "long".repeat(500) + "/", 900) + END)).hasSize(1);
    }

    @Test
    void output_withoutItsEnd_isRefused() {
        assertThatThrownBy(() -> patterns(line("M", "/a"))).hasMessageContaining("not listed all");
    }
}
