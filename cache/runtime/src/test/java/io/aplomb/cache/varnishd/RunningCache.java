package io.aplomb.cache.varnishd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.host.process.ProcessSignals;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Map;

/** {@code aplomb cache} in this process. */
final class RunningCache extends CacheUnderTest implements AutoCloseable {
    final ProcessSignals signals = ProcessSignals.detached();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final Thread thread;

    RunningCache(String... options) throws Exception {
        PrintStream out = new PrintStream(output, true, UTF_8);
        VarnishdRun run =
                new VarnishdRun(
                        Map.of("APLOMB_EVENTS", "off", "APLOMB_RUN", "off"),
                        () -> signals,
                        out,
                        out,
                        "test");
        thread = Thread.ofPlatform().start(() -> run.run(arguments(options)));
        Polling.await(
                "the management port",
                () -> !thread.isAlive() || !Ports.isFree(managementPort),
                output::toString);
        assertThat(thread.isAlive()).as(output.toString(UTF_8)).isTrue();
    }

    @Override
    public void close() {
        signals.request(ProcessSignals.Request.STOP);
        Polling.join(thread);
    }
}
