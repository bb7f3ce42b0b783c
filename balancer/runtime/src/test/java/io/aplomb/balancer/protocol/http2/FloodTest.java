package io.aplomb.balancer.protocol.http2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.aplomb.balancer.engine.RunningProxy;
import io.aplomb.testkit.Wire;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that each flood of RFC 9113 section 10.5, sent by a client that never reads, closes its
 * connection.
 */
class FloodTest {
    /** Far more than the kernel can buffer. */
    private static final int MAX_BYTES = 64 << 20;

    private static Arguments flood(String name, String opening, IntFunction<String> ofStream) {
        return argumentSet(name, opening, ofStream);
    }

    private static List<Arguments> floods() {
        String unfinished = Frames.frame(Frames.HEADERS, 0, 1, Frames.request("GET", "/"));
        return List.of(
                flood(
                        "rapid reset, CVE-2023-44487",
                        "",
                        id ->
                                Frames.get(id, "/")
                                        + Frames.frame(Frames.RST_STREAM, 0, id, Frames.number(8))),
                flood(
                        "provoked reset, CVE-2025-8671",
                        "",
                        id ->
                                Frames.post(id, "/")
                                        + Frames.frame(
                                                Frames.WINDOW_UPDATE,
                                                0,
                                                id,
                                                Frames.number(Integer.MAX_VALUE))),
                flood("streams", "", id -> Frames.post(id, "/")),
                flood(
                        "CONTINUATION",
                        unfinished,
                        _ ->
                                Frames.frame(
                                        Frames.CONTINUATION,
                                        0,
                                        1,
                                        Frames.field("a", "b").repeat(2_000))),
                flood(
                        "empty CONTINUATION",
                        unfinished,
                        _ -> Frames.frame(Frames.CONTINUATION, 0, 1, "")),
                flood(
                        "empty DATA, CVE-2019-9518",
                        Frames.post(1, "/"),
                        _ -> Frames.frame(Frames.DATA, 0, 1, "")),
                flood(
                        "PRIORITY, CVE-2019-9513",
                        "",
                        id -> Frames.frame(Frames.PRIORITY, 0, id, Frames.number(0) + "w")),
                flood("unknown frames", "", _ -> Frames.frame(99, 0, 0, "")),
                flood(
                        "PING paid for with DATA",
                        Frames.post(1, "/own"),
                        _ ->
                                Frames.frame(Frames.DATA, 0, 1, "a")
                                        + Frames.frame(Frames.PING, 0, 0, "12345678").repeat(3)),
                flood("SETTINGS, CVE-2019-9515", "", _ -> Frames.frame(Frames.SETTINGS, 0, 0, "")),
                flood("PING, CVE-2019-9512", "", _ -> Frames.frame(Frames.PING, 0, 0, "12345678")));
    }

    @ParameterizedTest
    @MethodSource("floods")
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void flood_ofFrames_endsItsConnection_andOthersAreServed(
            String opening, IntFunction<String> ofStream) {
        String config =
                """
                listen f
                    bind 127.0.0.1:1
                    timeout client 1h
                    timeout tarpit 1h
                    http-request return content-type text/plain string own if { path /own }
                    http-request tarpit
                """;
        try (RunningProxy proxy = RunningProxy.start(config);
                Wire attacker = proxy.connect("f").send(Frames.PREFACE + opening);
                Wire legitimate = proxy.connect("f")) {
            assertThatThrownBy(() -> writeRepeatedly(attacker, ofStream))
                    .isInstanceOf(UncheckedIOException.class);
            assertThat(
                            Frames.await(
                                    legitimate.send(Frames.PREFACE + Frames.get(1, "/own")),
                                    Frames.DATA))
                    .isEqualTo("own");
        }
    }

    private static void writeRepeatedly(Wire attacker, IntFunction<String> ofStream) {
        StringBuilder batch = new StringBuilder();
        int sentBytes = 0;
        for (int id = 3; sentBytes < MAX_BYTES; id += 2) {
            if (batch.append(ofStream.apply(id)).length() > 8_192) {
                attacker.send(batch.toString());
                sentBytes += batch.length();
                batch.setLength(0);
            }
        }
    }
}
