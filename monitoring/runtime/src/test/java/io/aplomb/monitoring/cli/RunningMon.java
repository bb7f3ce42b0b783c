package io.aplomb.monitoring.cli;

import io.aplomb.host.process.ProcessSignals;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** {@code aplomb mon} within the test. */
final class RunningMon implements AutoCloseable {

    private final ProcessSignals signals = ProcessSignals.detached();
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final CompletableFuture<Integer> end;

    /**
     * @param run the run folder, where its desk is
     */
    RunningMon(Path run, List<String> words) {
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        MonRun mon =
                new MonRun(
                        Map.of("APLOMB_RUN", run.toString(), "APLOMB_EVENTS", "off"),
                        () -> signals,
                        out,
                        out);
        end = CompletableFuture.supplyAsync(() -> mon.run(words), task -> new Thread(task).start());
    }

    /** Tells it to end, and waits for that. */
    int stop() {
        signals.request(ProcessSignals.Request.STOP);
        return end.orTimeout(20, TimeUnit.SECONDS).join();
    }

    /** Whether it has ended by itself, and what it said. */
    String complaint() {
        return end.isDone() ? printed.toString(StandardCharsets.UTF_8) : "";
    }

    @Override
    public void close() {
        int _ = stop();
    }
}
