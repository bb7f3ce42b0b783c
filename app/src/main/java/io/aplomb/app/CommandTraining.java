package io.aplomb.app;

import java.util.List;

/**
 * The training run for the start-up cache of the short commands. It runs the most frequent ones in
 * one JVM, against the daemon of {@code build-tools/train-daemon-cache.sh}.
 */
final class CommandTraining {
    private static final List<String> COMMANDS =
            List.of("status", "status --json", "pcs status", "db status", "config list", "--help");

    private CommandTraining() {}

    /** Runs the commands, and ignores their exit codes. */
    public static void main(String[] arguments) {
        for (String command : COMMANDS) {
            Main.execute(command.split(" "));
        }
        System.exit(0);
    }
}
