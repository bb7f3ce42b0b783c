package io.aplomb.balancer.protocol.http2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.BugDetectors;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.aplomb.balancer.engine.RunningProxy;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.Counters;
import io.aplomb.balancer.state.Gauge;
import io.aplomb.balancer.transport.PipelineErrors;
import io.aplomb.testkit.FuzzInputs;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.Wire;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Fuzz target for the frames of an HTTP/2 client, against a running proxy. Every build replays the
 * committed inputs; to search for new ones, set {@code JAZZER_FUZZ=1} and run this class alone.
 *
 * <p>The first input byte is the repetition count of the rest, as a power of two. Each frame then
 * has one byte each for type, flags, stream (0 none, 1 the last, 2 a new one, otherwise its number
 * plus 2) and length.
 */
class FramingFuzzTest {
    private static final String LAST_PING = "the end.";
    private static final int MAX_SENT_BYTES = 32_000;
    private static final int MAX_STREAMS = 10;

    private static ScriptedServer origin;
    private static RunningProxy proxy;
    private static Wire legitimate;
    private static int legitimateStream = 1;

    @BeforeAll
    static void start() {
        origin = ScriptedServer.answering("HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\nok");
        proxy =
                RunningProxy.start(
                        """
                        global
                            tune.h2.max-concurrent-streams %d
                        listen f
                            bind 127.0.0.1:1
                            timeout client 1h
                            http-request set-min-rate 1k
                            http-request set-max-body 100
                            http-request return content-type text/plain string own if { path /own }
                            server s 127.0.0.1:%d maxconn 2
                        """
                                .formatted(MAX_STREAMS, origin.port()));
        legitimate = proxy.connect("f").send(Frames.PREFACE);
    }

    @AfterAll
    static void stop() {
        legitimate.close();
        proxy.close();
        origin.close();
    }

    @Test
    void frames_committedInputs_keepTheInvariants() throws IOException {
        FuzzInputs.replay(getClass(), "frames", FramingFuzzTest::check);
    }

    @FuzzTest(maxDuration = "60s")
    void frames(byte[] input) throws Exception {
        try (var _ = BugDetectors.allowNetworkConnections()) {
            check(input);
        }
    }

    private static void check(byte[] input) throws Exception {
        long bugs = PipelineErrors.bugs();
        attack(script(new String(input, ISO_8859_1)));
        legitimate.send(Frames.get(legitimateStream, "/own") + Frames.windowUpdate(0, 3));
        legitimateStream += 2;
        assertThat(Frames.await(legitimate, Frames.DATA)).isEqualTo("own");
        Counters counters = proxy.frontend("f").counters();
        Gauge requests = proxy.backend("f").sessions();
        Polling.await(
                "all is given back",
                0,
                () ->
                        requests.current() == 0
                                && counters.sum(Counter.H2_CONNECTIONS)
                                        == counters.sum(Counter.H2_ENDED_CONNECTIONS) + 1
                                && proxy.frontend("f").openConnections().current() == 1,
                () -> requests.current() + " requests are left");
        assertThat(requests.maximum()).isLessThanOrEqualTo(MAX_STREAMS);
        assertThat(PipelineErrors.bugs()).isEqualTo(bugs);
    }

    /** Sends the frames. The proxy must process them all or close the connection. */
    private static void attack(String frames) {
        Wire attacker = proxy.connect("f");
        try {
            attacker.send(Frames.PREFACE + frames + Frames.frame(Frames.PING, 0, 0, LAST_PING))
                    .readUntil(LAST_PING);
        } catch (AssertionError | UncheckedIOException ended) {
            if (ended.getCause() instanceof SocketTimeoutException) {
                throw ended;
            }
        } finally {
            attacker.reset();
        }
    }

    static String script(String input) {
        StringBuilder frames = new StringBuilder();
        int rounds = input.isEmpty() ? 0 : 1 << (input.charAt(0) % 11);
        int last = 1;
        for (int round = 0; round < rounds && frames.length() < MAX_SENT_BYTES; round++) {
            int at = 1;
            while (at + 4 <= input.length()) {
                int which = input.charAt(at + 2);
                last += which == 2 ? 2 : 0;
                int stream = which == 0 ? 0 : which <= 2 ? last : which - 2;
                int end = Math.min(input.length(), at + 4 + input.charAt(at + 3));
                frames.append(
                        Frames.frame(
                                input.charAt(at) % 16,
                                input.charAt(at + 1),
                                stream,
                                input.substring(at + 4, end)));
                at = end;
            }
        }
        return frames.toString();
    }
}
