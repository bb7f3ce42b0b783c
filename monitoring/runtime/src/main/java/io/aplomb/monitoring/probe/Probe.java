package io.aplomb.monitoring.probe;

import java.util.List;

/** Asks how a service is. Any thread; blocks until it knows. */
@FunctionalInterface
public interface Probe {

    /** Asks the hosts; those that look at this machine alone need none. */
    Answer ask(List<String> hosts) throws InterruptedException;

    /**
     * What a monitor answers.
     *
     * @param exit 0 where all is well
     * @param output whose first line is the summary
     */
    record Answer(int exit, String output) {

        static Answer good(String output) {
            return new Answer(0, output);
        }

        static Answer bad(String output) {
            return new Answer(1, output);
        }
    }

    /** A monitor was given words that it does not understand. */
    final class WordsException extends Exception {
        private static final long serialVersionUID = 1;

        WordsException(String message) {
            super(message);
        }
    }
}
