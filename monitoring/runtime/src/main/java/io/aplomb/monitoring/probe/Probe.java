package io.aplomb.monitoring.probe;

import java.util.List;

/** Built-in monitor that checks a service. Thread-safe. Blocks until the result is known. */
@FunctionalInterface
public interface Probe {

    /** Checks the hosts. Monitors of the local machine ignore the list. */
    Answer ask(List<String> hosts) throws InterruptedException;

    /** Result of a monitor. @param exit 0 for success @param output the output, whose first line is the summary */
    record Answer(int exit, String output) {

        static Answer good(String output) {
            return new Answer(0, output);
        }

        static Answer bad(String output) {
            return new Answer(1, output);
        }
    }

    /** Thrown if a monitor's arguments are invalid. */
    final class WordsException extends Exception {
        private static final long serialVersionUID = 1;

        WordsException(String message) {
            super(message);
        }
    }
}
