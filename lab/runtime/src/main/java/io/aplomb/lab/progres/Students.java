package io.aplomb.lab.progres;

import io.aplomb.lab.machine.LabMachine;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Controls the example application's load generator on a lab machine. The generator replies to each input line with its statistics, and finally verifies that the database holds every registration exactly once. Not thread-safe. */
final class Students implements AutoCloseable {

    private static final String SITE = "http://192.168.112.180/";
    private static final String DATABASE =
            "jdbc:postgresql://192.168.112.175/postgres?user=progres&password=progres";

    private final Process process;
    private final BufferedReader answers;
    private final Writer questions;

    private Students(Process process) {
        this.process = process;
        this.answers = process.inputReader(StandardCharsets.UTF_8);
        this.questions = process.outputWriter(StandardCharsets.UTF_8);
    }

    /** Statistics since the last {@link #begin}. @param failures requests that had to be retried @param longestWaitMs the longest time from a student's first attempt to a successful response @param waiting students who are waiting noticeably, or whose last attempt failed @param registered acknowledged registrations */
    record Figures(
            long requests, long failures, long longestWaitMs, long waiting, long registered) {}

    /** The result of the final database check. @param text the load generator's output */
    record Proof(boolean isGood, String text) {}

    static Students start(LabMachine machine, Path example) throws IOException {
        List<String> command = new ArrayList<>(machine.entering(List.of()));
        command.addAll(List.of(example.resolve("load").toString(), SITE, DATABASE));
        Path complaints = machine.folder().resolve("students.log");
        return new Students(new ProcessBuilder(command).redirectError(complaints.toFile()).start());
    }

    /** Resets the statistics. */
    void begin() throws IOException {
        var _ = ask("begin");
    }

    Figures look() throws IOException {
        return ask("look");
    }

    private Figures ask(String question) throws IOException {
        questions.write(question + "\n");
        questions.flush();
        String line = answers.readLine();
        if (line == null) {
            throw new IOException("the load generator has exited");
        }
        Map<String, String> words = new HashMap<>();
        for (String word : line.split(" ")) {
            int equal = word.indexOf('=');
            words.put(word.substring(0, Math.max(equal, 0)), word.substring(equal + 1));
        }
        return new Figures(
                number(words, "requests"),
                number(words, "failures"),
                number(words, "longest-wait-ms"),
                number(words, "waiting"),
                number(words, "registered"));
    }

    private static long number(Map<String, String> words, String name) throws IOException {
        return Optional.ofNullable(words.get(name))
                .filter(word -> word.matches("[0-9]{1,18}"))
                .map(Long::parseLong)
                .orElseThrow(() -> new IOException("the load generator did not report " + name));
    }

    /** Stops new arrivals, waits for the current students to finish, and verifies the database. */
    Proof end() throws IOException, InterruptedException {
        questions.close();
        List<String> last = answers.lines().toList();
        return new Proof(process.waitFor() == 0, String.join("; ", last));
    }

    @Override
    public void close() {
        process.destroy();
    }
}
