package io.aplomb.balancer.engine;

import io.aplomb.testkit.SlowTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replays recorded HAProxy 2.6.12 traffic and logs against a complete load balancer on real
 * sockets. {@code transcripts/README.md} describes the format.
 */
final class HaproxyTranscriptTest {
    private static final String HEAD =
            """
            global
                nbthread 1
                stats socket 127.0.0.3:@P level admin
            defaults d@N
                mode http
                timeout client 60s
                timeout server 60s
                timeout connect 30s
                option log-health-checks
                default-server pool-purge-delay 1h
                log 127.0.0.1:@L len 8000 format short local0
                log-format "%ST %ts %b/%s"
            """;

    @TempDir Path directory;

    @TestFactory
    Stream<DynamicTest> tls_handshakesFetchesAndCommands_areHaproxys() throws IOException {
        return tests("tls.txt");
    }

    @TestFactory
    Stream<DynamicTest> checks_requestsAndLogLines_areHaproxys() throws IOException {
        return tests("checks.txt");
    }

    @TestFactory
    @SlowTest
    Stream<DynamicTest> traffic_messagesAndLogLines_areHaproxys() throws IOException {
        return tests("http.txt");
    }

    @TestFactory
    Stream<DynamicTest> servers_choiceReuseAndRetries_areHaproxys() throws IOException {
        return tests("servers.txt");
    }

    @TestFactory
    Stream<DynamicTest> irregularHeads_forwardedForm_isHaproxys() throws IOException {
        return tests("heads.txt");
    }

    @TestFactory
    @SlowTest
    Stream<DynamicTest> http2_framesAndLogLines_areHaproxys() throws IOException {
        return tests("http2.txt");
    }

    @TestFactory
    Stream<DynamicTest> proxyHeaders_readAndSent_areHaproxys() throws IOException {
        return tests("proxy-protocol.txt");
    }

    @TestFactory
    @SlowTest
    Stream<DynamicTest> scenarios_ofSeveralFeatures_areHaproxys() throws IOException {
        return tests("scenarios.txt");
    }

    @TestFactory
    Stream<DynamicTest> rules_cookiesTablesAndLocalResponses_areHaproxys() throws IOException {
        return tests("rules.txt");
    }

    @TestFactory
    Stream<DynamicTest> servers_theirChecksAndCommands_areHaproxys() throws IOException {
        return tests("health.txt");
    }

    private Stream<DynamicTest> tests(String file) throws IOException {
        String all = Files.readString(Path.of("src/test/resources/transcripts", file));
        return Stream.of(all.split("(?m)^== "))
                .skip(1)
                .map(text -> text.lines().toList())
                .map(lines -> DynamicTest.dynamicTest(lines.getFirst(), () -> play(lines)));
    }

    private void play(List<String> lines) throws Exception {
        try (TranscriptPlayer player = new TranscriptPlayer(lines.getFirst(), directory)) {
            String config =
                    lines.stream()
                            .filter(line -> line.startsWith(" "))
                            .collect(Collectors.joining("\n", HEAD, "\n"));
            try (var _ = ServerUnderTest.onOneLoop(player.expand(config))) {
                player.play(lines.stream().skip(1).filter(line -> !line.startsWith(" ")).toList());
            }
        }
    }
}
