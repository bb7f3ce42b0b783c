package io.aplomb.app;

/**
 * The training run for the start-up cache of the short commands. It runs the most frequent ones in
 * one JVM, against the daemon of {@code build-tools/train-daemon-cache.sh}.
 */
final class CommandTraining {
    private CommandTraining() {}

    /** Runs each argument as a command line, and ignores the exit codes. */
    public static void main(String[] commands) {
        for (String command : commands) {
            Main.execute(command.split(" "));
        }
        System.exit(0);
    }
}
