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

/** Instance of {@code aplomb mon} that runs inside the test process. */
final class RunningMon implements AutoCloseable {

    private final ProcessSignals signals = ProcessSignals.detached();
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final CompletableFuture<Integer> end;

    /**
     * Starts the command.
     *
     * @param run the runtime directory that holds its control socket
     */
    RunningMon(Path run, List<String> arguments) {
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        MonRun mon =
                new MonRun(
                        Map.of("APLOMB_RUN", run.toString(), "APLOMB_EVENTS", "off"),
                        () -> signals,
                        out,
                        out);
        end =
                CompletableFuture.supplyAsync(
                        () -> mon.run(arguments), task -> new Thread(task).start());
    }

    /** Requests shutdown and returns the exit code. */
    int stop() {
        signals.request(ProcessSignals.Request.STOP);
        return end.orTimeout(20, TimeUnit.SECONDS).join();
    }

    /** Returns the output if the command has already exited, otherwise an empty string. */
    String outputIfExited() {
        return end.isDone() ? printed.toString(StandardCharsets.UTF_8) : "";
    }

    @Override
    public void close() {
        stop();
    }
}
