package io.aplomb.lab.demo;

import io.aplomb.lab.cli.DemoFiles;
import io.aplomb.lab.machine.LabMachine;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Controls the example application's load generator on a lab machine. The generator replies to each
 * input line with its statistics, and finally verifies that the database holds every registration
 * exactly once. Not thread-safe.
 */
final class StudentLoad implements AutoCloseable {

    private final Process process;
    private final BufferedReader replies;
    private final Writer commands;

    private StudentLoad(Process process) {
        this.process = process;
        this.replies = process.inputReader(StandardCharsets.UTF_8);
        this.commands = process.outputWriter(StandardCharsets.UTF_8);
    }

    /**
     * Statistics since the last {@link #resetStatistics}.
     *
     * @param failures requests that had to be retried
     * @param longestWaitMs the longest time from a student's first attempt to a successful response
     * @param registered acknowledged registrations
     */
    record LoadStatistics(long requests, long failures, long longestWaitMs, long registered) {
        String text() {
            return String.format(
                    Locale.ROOT,
                    "Students waited at most %.1f s, and repeated %d of %d requests; %d registered.",
                    longestWaitMs / 1000.0,
                    failures,
                    requests,
                    registered);
        }
    }

    /** Starts students, given the URLs of the site and of its database. */
    static StudentLoad start(LabMachine machine, String site, String database) throws IOException {
        List<String> command = new ArrayList<>(machine.enterCommand(List.of()));
        command.add(DemoFiles.example().resolve("load").toString());
        command.addAll(List.of(site, database));
        Path errorLog = machine.directory().resolve("students.log");
        return new StudentLoad(
                new ProcessBuilder(command).redirectError(errorLog.toFile()).start());
    }

    /** Resets the statistics. */
    void resetStatistics() throws IOException {
        send("begin");
    }

    LoadStatistics statistics() throws IOException {
        return send("look");
    }

    private LoadStatistics send(String command) throws IOException {
        commands.write(command + "\n");
        commands.flush();
        String line = replies.readLine();
        if (line == null) {
            throw new IOException("the load generator has exited");
        }
        Map<String, String> values = new HashMap<>();
        for (String token : line.split(" ")) {
            int equal = token.indexOf('=');
            values.put(token.substring(0, Math.max(equal, 0)), token.substring(equal + 1));
        }
        return new LoadStatistics(
                number(values, "requests"),
                number(values, "failures"),
                number(values, "longest-wait-ms"),
                number(values, "registered"));
    }

    private static long number(Map<String, String> values, String name) throws IOException {
        return Optional.ofNullable(values.get(name))
                .filter(token -> token.matches("[0-9]{1,18}"))
                .map(Long::parseLong)
                .orElseThrow(() -> new IOException("the load generator did not report " + name));
    }

    /** Stops new arrivals, waits for the current students to finish, and verifies the database. */
    boolean verify(DemoOutput output) throws IOException, InterruptedException {
        output.heading("Is every student who was given a number in the database, once?");
        commands.close();
        List<String> last = replies.lines().toList();
        boolean isGood = process.waitFor() == 0;
        output.event((isGood ? "Yes: " : "WRONG: ") + String.join("; ", last));
        return isGood;
    }

    @Override
    public void close() {
        process.destroy();
    }
}
