package io.aplomb.platform.apply;

import java.io.Console;
import java.util.Optional;

/** The terminal of this process. */
public final class Terminal {
    private Terminal() {}

    /** Returns whether standard input and standard output are a terminal. */
    public static boolean exists() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
    }

    /**
     * Asks a question, and returns the answer, or empty without a terminal.
     *
     * @param secret whether the answer is hidden while it is typed
     */
    public static Optional<String> ask(String prompt, boolean secret) {
        return Optional.ofNullable(System.console())
                .filter(Console::isTerminal)
                .flatMap(
                        console ->
                                secret
                                        ? Optional.ofNullable(console.readPassword("%s", prompt))
                                                .map(String::new)
                                        : Optional.ofNullable(console.readLine("%s", prompt)));
    }
}
