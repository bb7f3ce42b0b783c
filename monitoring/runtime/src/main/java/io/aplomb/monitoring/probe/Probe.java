package io.aplomb.monitoring.probe;

import java.util.List;

/** Built-in monitor that checks a service. Thread-safe. Blocks until the result is known. */
@FunctionalInterface
public interface Probe {

    /** Checks the hosts. Monitors of the local machine ignore the list. */
    Result check(List<String> hosts) throws InterruptedException;

    /**
     * Result of a monitor.
     *
     * @param exit 0 for success
     * @param output the output, whose first line is the summary
     */
    record Result(int exit, String output) {

        static Result success(String output) {
            return new Result(0, output);
        }

        static Result failure(String output) {
            return new Result(1, output);
        }
    }

    /** Thrown if a monitor's arguments are invalid. */
    final class InvalidArgumentsException extends Exception {
        private static final long serialVersionUID = 1;

        InvalidArgumentsException(String message) {
            super(message);
        }
    }
}
