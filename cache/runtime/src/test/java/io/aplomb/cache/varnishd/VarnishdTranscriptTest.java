package io.aplomb.cache.varnishd;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.GoldenFiles;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plays the transcripts against varnishd. With APLOMB_GOLDEN_RECORD=true it records their results.
 */
@SystemTest
class VarnishdTranscriptTest {
    @TempDir Path directory;

    @Test
    void varnishd_transcripts_answersAsRecorded() throws Exception {
        CacheUnderTest cache = new CacheUnderTest();
        List<String> command =
                new ArrayList<>(
                        cache.arguments(
                                "-S",
                                "none",
                                "-b",
                                "127.0.0.1:1",
                                "-n",
                                directory.resolve("work").toString(),
                                "-p",
                                "cc_command=exec gcc -O0 -fpic -shared -o %o %s"));
        command.addFirst(RequiredTool.path("varnishd").toString());
        Process varnishd =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("log").toFile())
                        .start();
        try (TestOrigin origin = new TestOrigin()) {
            Polling.await(
                    "varnishd",
                    () ->
                            !Ports.isFree(cache.managementPort)
                                    && cache.command("status").endsWith("running"),
                    () -> "");
            for (Transcript transcript : Transcript.all()) {
                String actual = transcript.play(cache, origin);
                if (GoldenFiles.isRecording()) {
                    Files.writeString(transcript.file(), actual);
                }
                assertThat(actual).isEqualTo(transcript.expected());
            }
        } finally {
            varnishd.destroy();
            varnishd.waitFor();
        }
    }
}
