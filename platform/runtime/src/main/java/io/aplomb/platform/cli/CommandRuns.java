package io.aplomb.platform.cli;

import io.aplomb.api.platform.CommandRun;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.host.rpc.CallFailedException;
import io.aplomb.platform.apply.LineOutput;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The last commands that this daemon has run for a console, with their output. Thread-safe. */
final class CommandRuns {

    private static final Logger LOG = LoggerFactory.getLogger(CommandRuns.class);

    /** A console asks for a result within seconds, and most commands exclude each other. */
    private static final int MAX_RUNS = 16;

    /** A failed release quotes some dozens of lines of its application. */
    private static final int MAX_LINES = 200;

    private final Map<String, Run> byId = new LinkedHashMap<>();

    /** A command, which returns only after it has observed its result. */
    interface Work {
        void run(PrintStream out) throws CommandFailure, IOException, InterruptedException;
    }

    private record Run(String machine, Thread thread, Deque<String> lines, AtomicBoolean done) {}

    /** Starts a command on another thread. */
    synchronized CommandRun start(String machine, String title, Work work) throws IOException {
        if (byId.size() >= MAX_RUNS) {
            byId.remove(
                    byId.entrySet().stream()
                            .filter(each -> !each.getValue().thread().isAlive())
                            .findFirst()
                            .orElseThrow(() ->
                                    CallFailedException.refused("too many commands are running"))
                            .getKey());
        }
        Deque<String> lines = new ConcurrentLinkedDeque<>();
        AtomicBoolean done = new AtomicBoolean();
        Thread thread =
                Thread.ofVirtual()
                        .name("console-command")
                        .start(() -> {
                            done.set(perform(work, lines));
                            LOG.info("{}: {}", title, done.get() ? "done" : lines.peekLast());
                        });
        String id = UUID.randomUUID().toString();
        byId.put(id, new Run(machine, thread, lines, done));
        return progress(id);
    }

    private static boolean perform(Work work, Deque<String> lines) {
        PrintStream out =
                LineOutput.to(line -> {
                    lines.add(line);
                    if (lines.size() > MAX_LINES) {
                        lines.removeFirst();
                    }
                });
        try {
            work.run(out);
            return true;
        } catch (CommandFailure failed) {
            failed.lines().forEach(out::println);
        } catch (IOException failed) {
            out.println("Error: " + failed.getMessage());
        } catch (InterruptedException _) {
            out.println("Error: the command was interrupted; repeat it");
        } catch (RuntimeException bug) {
            LOG.error("a command of the console has failed", bug);
            out.println("Error: " + bug);
        }
        return false;
    }

    synchronized CommandRun progress(String id) throws IOException {
        Run run = byId.get(id);
        if (run == null) {
            throw CallFailedException.notFound("the daemon no longer knows this command");
        }
        // Once the thread has ended, the other values are final.
        boolean running = run.thread().isAlive();
        return new CommandRun(
                run.machine(), id, running, !running && run.done().get(), List.copyOf(run.lines()));
    }

    synchronized void interrupt() {
        byId.values().forEach(run -> run.thread().interrupt());
    }
}
