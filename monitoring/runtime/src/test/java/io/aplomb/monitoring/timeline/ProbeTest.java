package io.aplomb.monitoring.timeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.monitoring.timeline.ProbeSeries.Attempt;
import io.aplomb.monitoring.timeline.ProbeSeries.Transition;
import io.aplomb.testkit.NamedTlsServer;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.SlowTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProbeTest {

    private static final long MS = 1_000_000;
    private static final Optional<String> GOOD = Optional.empty();
    private static final Optional<String> BAD = Optional.of("Connection refused");

    private final ProbeSeries series = new ProbeSeries();

    /** Runs an attempt that starts at the given millisecond and ends one later. */
    private List<Transition> ask(long ms, Optional<String> failure) {
        return series.end(series.begin(ms * MS), (ms + 1) * MS, failure);
    }

    @Test
    void outage_lastsFromTheFirstFailedAttemptToTheNextSuccess() {
        assertThat(ask(1, GOOD)).isEmpty();
        assertThat(ask(10, BAD))
                .containsExactly(new Transition.Stopped(10 * MS, "Connection refused"));
        assertThat(ask(20, BAD)).isEmpty();
        assertThat(ask(30, GOOD)).as("not sure yet").isEmpty();
        assertThat(ask(200, GOOD)).containsExactly(new Transition.Recovered(31 * MS, 21 * MS, 2));
        assertThat(ask(210, GOOD)).isEmpty();
    }

    @Test
    void service_thatFailsEveryOtherAttempt_hasOneOutage() {
        assertThat(ask(0, BAD)).hasSize(1);
        for (int ms = 10; ms < 1_000; ms += 20) {
            assertThat(ask(ms, GOOD)).isEmpty();
            assertThat(ask(ms + 10, BAD)).isEmpty();
        }
        assertThat(ask(1_010, GOOD)).isEmpty();
        assertThat(ask(1_200, GOOD))
                .containsExactly(new Transition.Recovered(1_011 * MS, 1_011 * MS, 51));
    }

    /**
     * A dead machine never responds, so the first two attempts are still pending when the third
     * succeeds.
     */
    @Test
    void hangingAttempts_doNotHideALaterSuccess() {
        Attempt first = series.begin(10 * MS);
        Attempt second = series.begin(20 * MS);
        assertThat(ask(30, GOOD)).isEmpty();
        assertThat(ask(300, GOOD)).as("not known yet").isEmpty();
        assertThat(series.end(second, 920 * MS, BAD)).isEmpty();
        assertThat(series.waiting()).isEqualTo(4);
        assertThat(series.end(first, 910 * MS, BAD))
                .containsExactly(
                        new Transition.Stopped(10 * MS, "Connection refused"),
                        new Transition.Recovered(31 * MS, 21 * MS, 2));
        assertThat(series.waiting()).isZero();
    }

    @Test
    void targets_arePagesAndPorts() {
        assertThat(ProbeTarget.parse("http://lb/a?b=c"))
                .isEqualTo(
                        new ProbeTarget("http://lb/a?b=c", "lb", 80, false, Optional.of("/a?b=c")));
        assertThat(ProbeTarget.parse("https://[::1]:8443"))
                .isEqualTo(
                        new ProbeTarget("https://[::1]:8443", "::1", 8443, true, Optional.of("/")));
        assertThat(ProbeTarget.parse("db:5432"))
                .isEqualTo(new ProbeTarget("db:5432", "db", 5432, false, Optional.empty()));
        for (String wrong : List.of("db", "", "ftp://x/", "db:5432/x", "http://", "a b:1")) {
            assertThatThrownBy(() -> ProbeTarget.parse(wrong))
                    .as(wrong)
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("write http://HOST/PAGE");
        }
    }

    @Test
    void success_isAnyStatusBelow500() {
        assertThat(answered("HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\n\r\n")).isEmpty();
        assertThat(answered("HTTP/1.1 503 No\r\nContent-Length: 0\r\n\r\n")).hasValue("status 503");
        assertThat(answered("SSH-2.0\r\n")).hasValue("no HTTP");
        assertThat(answered("")).hasValue("closed without an answer");
        ProbeTarget nobody = ProbeTarget.parse("127.0.0.1:" + Ports.free());
        assertThat(nobody.probe(1_000)).hasValue("Connection refused");
    }

    @SlowTest
    @ParameterizedTest
    @CsvSource({"dns:localhost, true", "dns:other.test, false"})
    void https_needsACertificateForTheHost(
            String alternativeName, boolean accepted, @TempDir Path files) throws Exception {
        SSLContext usual = SSLContext.getDefault();
        try (NamedTlsServer server =
                new NamedTlsServer(files, alternativeName, NamedTlsServer.HTTP_OK)) {
            SSLContext.setDefault(server.context());
            assertThat(
                            ProbeTarget.parse("https://localhost:" + server.port())
                                    .probe(10_000)
                                    .isEmpty())
                    .isEqualTo(accepted);
        } finally {
            SSLContext.setDefault(usual);
        }
    }

    private static Optional<String> answered(String answer) {
        try (ScriptedServer server =
                ScriptedServer.running(wire -> {
                    wire.readHead();
                    wire.send(answer);
                })) {
            return ProbeTarget.parse("http://127.0.0.1:" + server.port() + "/").probe(10_000);
        }
    }
}
