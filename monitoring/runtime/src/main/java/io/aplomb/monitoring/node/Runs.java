package io.aplomb.monitoring.node;

import io.aplomb.monitoring.node.Programs.Program;
import io.aplomb.monitoring.probe.Probe;
import io.aplomb.monitoring.probe.Probe.WordsException;
import io.aplomb.monitoring.watch.Effect;
import io.aplomb.monitoring.watch.Input;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runner that executes each monitor and alert on its own virtual thread. Thread-safe. */
final class Runs implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.mon");

    /** Time limit without which a hanging monitor would block all further checks of its service. */
    private static final long MONITOR_MS = 600_000;

    private static final long ALERT_MS = 300_000;
    private static final long LAST_ALERTS_MS = 3_000;
    private static final long SECOND_MS = 1_000;

    /** The shell's exit status for a command that cannot be run. */
    private static final int NOT_RUN = 127;

    private final ScriptPlaces places;
    private final Messengers messengers;
    private final Consumer<Input.Answered> answers;
    private final ExecutorService monitors = Executors.newVirtualThreadPerTaskExecutor();
    private final ExecutorService alerts = Executors.newVirtualThreadPerTaskExecutor();

    /** Creates the runner. @param answers receives monitor results, on any thread */
    Runs(ScriptPlaces places, Messengers messengers, Consumer<Input.Answered> answers) {
        this.places = places;
        this.messengers = messengers;
        this.answers = answers;
    }

    void ask(Effect.Ask ask) {
        var _ =
                monitors.submit(
                        () -> {
                            try {
                                Probe.Answer answer = answer(ask);
                                answers.accept(
                                        new Input.Answered(
                                                ask.service().name(),
                                                answer.exit(),
                                                answer.output()));
                            } catch (InterruptedException ended) {
                                LOG.debug("check of {} cancelled", ask.service().name());
                            }
                        });
    }

    private Probe.Answer answer(Effect.Ask ask) throws InterruptedException {
        String name = ask.monitor().program();
        try {
            Optional<Program> program = Programs.monitor(places, ask.monitor());
            if (program.isEmpty()) {
                return new Probe.Answer(NOT_RUN, "there is no monitor " + name);
            }
            return switch (program.get()) {
                case Program.OurProbe(Probe probe) -> probe.ask(ask.hosts());
                case Program.OnDisk(var file) -> {
                    List<String> words = new ArrayList<>(List.of(file.toString()));
                    words.addAll(ask.monitor().words());
                    words.addAll(ask.hosts());
                    Script.Result result =
                            Script.run(words, environment(ask.environment()), "", MONITOR_MS);
                    yield result.timedOut()
                            ? new Probe.Answer(
                                    NOT_RUN,
                                    "%s did not finish within %d s\n%s"
                                            .formatted(
                                                    name, MONITOR_MS / SECOND_MS, result.output()))
                            : new Probe.Answer(result.exit(), result.output());
                }
                case Program.OurAlert _ -> throw new IllegalStateException(name);
            };
        } catch (IOException | WordsException refused) {
            return new Probe.Answer(NOT_RUN, "%s: %s".formatted(name, refused.getMessage()));
        } catch (RuntimeException defect) {
            LOG.error("internal error in {}", name, defect);
            return new Probe.Answer(NOT_RUN, name + " failed with an internal error: " + defect);
        }
    }

    private Map<String, String> environment(Map<String, String> own) {
        Map<String, String> all = places.variables();
        all.putAll(own);
        return all;
    }

    void tell(Effect.Tell tell) {
        String name = tell.alert().program();
        LOG.info(
                "calling {} {} for {}: {}",
                tell.kind(),
                tell.alert().text(),
                tell.service(),
                Letters.summary(tell));
        var _ =
                alerts.submit(
                        () -> {
                            try {
                                told(tell);
                            } catch (IOException refused) {
                                LOG.error("alert {} failed: {}", name, refused.getMessage());
                            } catch (InterruptedException ended) {
                                LOG.warn("alert {} was interrupted", name);
                            } catch (RuntimeException defect) {
                                LOG.error("internal error in {}", name, defect);
                            }
                        });
    }

    private void told(Effect.Tell tell) throws IOException, InterruptedException {
        Optional<Program> program = Programs.alert(places, tell.alert());
        if (program.isEmpty()) {
            throw new IOException("there is no such alert");
        }
        switch (program.get()) {
            case Program.OurAlert(var alert) ->
                    messengers.tell(
                            new Effect.Tell(
                                    tell.service(),
                                    tell.kind(),
                                    tell.flag(),
                                    alert,
                                    tell.hosts(),
                                    tell.atMs(),
                                    tell.environment(),
                                    tell.input()));
            case Program.OnDisk(var file) -> {
                Script.Result result =
                        Script.run(
                                words(file.toString(), tell),
                                environment(tell.environment()),
                                tell.input(),
                                ALERT_MS);
                if (result.exit() != 0) {
                    throw new IOException(
                            "exit status %d: %s".formatted(result.exit(), result.output().strip()));
                }
            }
            case Program.OurProbe _ -> throw new IllegalStateException(tell.alert().program());
        }
    }

    /** Returns the command line as Mon 1.3.6 builds it. Mon does not pass the -l option that its manual describes. */
    private static List<String> words(String file, Effect.Tell tell) {
        List<String> words =
                new ArrayList<>(
                        List.of(
                                file,
                                "-s",
                                tell.service().service(),
                                "-g",
                                tell.service().group(),
                                "-h",
                                String.join(" ", tell.hosts()),
                                "-t",
                                Long.toString(tell.atMs() / SECOND_MS)));
        if (!tell.flag().isEmpty()) {
            words.add(tell.flag());
        }
        words.addAll(tell.alert().words());
        return words;
    }

    /** Interrupts the monitors and gives running alerts a short time to finish. */
    @Override
    public void close() {
        var _ = monitors.shutdownNow();
        alerts.shutdown();
        try {
            if (!alerts.awaitTermination(LAST_ALERTS_MS, TimeUnit.MILLISECONDS)) {
                LOG.warn("interrupting alerts that are still running");
            }
        } catch (InterruptedException asked) {
            Thread.currentThread().interrupt();
        } finally {
            var _ = alerts.shutdownNow();
        }
    }
}
