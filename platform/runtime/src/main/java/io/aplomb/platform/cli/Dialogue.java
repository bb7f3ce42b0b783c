package io.aplomb.platform.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** The terminal at which {@code aplomb init} asks. Not thread-safe. */
record Dialogue(BufferedReader in, PrintStream out) {
    /** After this many invalid answers to a question, the input is not coming from a person. */
    private static final int MAX_ATTEMPTS = 5;

    Dialogue(InputStream in, PrintStream out) {
        this(new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8)), out);
    }

    /** Asks until the answer matches a pattern. An empty default is none. */
    String ask(String question, String defaultAnswer, String pattern) throws IOException {
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            out.print(
                    question + (defaultAnswer.isEmpty() ? "" : " [" + defaultAnswer + "]") + ": ");
            out.flush();
            String line = in.readLine();
            if (line == null) {
                break;
            }
            String answer = line.isBlank() ? defaultAnswer : line.strip();
            if (answer.matches(pattern)) {
                return answer;
            }
            out.printf("'%s' is not a possible answer.%n", answer);
        }
        throw new IOException(
                "a question has no answer; to edit a file instead: aplomb init --template small");
    }
}
