package io.aplomb.balancer.protocol.http2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.BugDetectors;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.aplomb.balancer.engine.RunningProxy;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.transport.PipelineErrors;
import io.aplomb.testkit.FuzzInputs;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.Wire;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Fuzz target for the frames of an HTTP/2 server. Inputs are replayed and searched for as in {@link
 * FramingFuzzTest}. The server sends them on each connection after the first request, then closes.
 */
class HostileServerFuzzTest {
    private static final Pattern INTERIM =
            Pattern.compile("\\A(?:HTTP/1.1 1\\d\\d \r\n(?:[^\r\n]++\r\n)*+\r\n)*+");
    private static final Pattern LENGTH = Pattern.compile("\r\ncontent-length: (\\d+)");

    private static volatile String frames = "";
    private static ScriptedServer origin;
    private static RunningProxy proxy;

    @BeforeAll
    static void start() {
        origin = ScriptedServer.running(HostileServerFuzzTest::attack);
        proxy =
                RunningProxy.start(
                        """
                        listen f
                            bind 127.0.0.1:1
                            timeout connect 1h
                            timeout client 1h
                            timeout server 1h
                            http-reuse never
                            server s 127.0.0.1:%d proto h2
                        """
                                .formatted(origin.port()));
    }

    @AfterAll
    static void stop() {
        proxy.close();
        origin.close();
    }

    @Test
    void frames_committedInputs_keepTheInvariants() throws IOException {
        FuzzInputs.replay(getClass(), "frames", HostileServerFuzzTest::check);
    }

    @FuzzTest(maxDuration = "180s")
    void frames(byte[] input) throws Exception {
        try (var _ = BugDetectors.allowNetworkConnections()) {
            check(input);
        }
    }

    private static void attack(Wire wire) {
        wire.readUntil("SM\r\n\r\n");
        String offersUpgrades = "\0\10" + Frames.number(1);
        Frames.await(
                wire.send(Frames.frame(Frames.SETTINGS, 0, 0, offersUpgrades)), Frames.HEADERS);
        wire.send(frames).finishSending().readToEnd();
    }

    private static void check(byte[] input) throws Exception {
        long bugs = PipelineErrors.bugs();
        frames = FramingFuzzTest.script(new String(input, ISO_8859_1));
        requestByHttp1();
        requestByHttp2();
        BackendRuntime backend = proxy.backend("f");
        Polling.await(
                "all is given back",
                0,
                () ->
                        backend.sessions().current() == 0
                                && backend.counters().sum(Counter.H2_CONNECTIONS)
                                        == backend.counters().sum(Counter.H2_ENDED_CONNECTIONS),
                () -> "requests or server connections are left");
        assertThat(PipelineErrors.bugs()).isEqualTo(bugs);
    }

    /**
     * Exactly one final response must arrive, with no trailing data that could be mistaken for
     * another.
     */
    private static void requestByHttp1() {
        try (Wire client = proxy.connect("f")) {
            String all =
                    client.send("GET / HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n")
                            .readToEnd();
            String[] response = INTERIM.matcher(all).replaceFirst("").split("\r\n\r\n", 2);
            assertThat(response[0])
                    .matches("HTTP/1.1 [2-9]\\d\\d [\\w ]*(?:\r\n[!-~]+: [^\r\n\0]*)*+");
            Matcher length = LENGTH.matcher(response[0]);
            if (length.find()) {
                assertThat(response[0]).doesNotContain("\ntransfer-encoding:");
                assertThat((long) response[1].length())
                        .isLessThanOrEqualTo(Long.parseLong(length.group(1)));
            }
        }
    }

    /** A download, an unfinished upload and a tunnel must each end without relying on a timeout. */
    private static void requestByHttp2() {
        String tunnel = Frames.request("CONNECT", "/") + Frames.field(":protocol", "websocket");
        try (Wire client = proxy.connect("f")) {
            client.send(
                            Frames.PREFACE
                                    + Frames.windowUpdate(0, 1 << 20)
                                    + Frames.get(1, "/")
                                    + Frames.post(3, "/")
                                    + Frames.frame(Frames.DATA, 0, 3, "part")
                                    + Frames.frame(
                                            Frames.HEADERS,
                                            Frames.END_HEADERS | Frames.END_STREAM,
                                            5,
                                            tunnel)
                                    + Frames.frame(Frames.GOAWAY, 0, 0, Frames.number(0).repeat(2)))
                    .readToEnd();
        }
    }
}
