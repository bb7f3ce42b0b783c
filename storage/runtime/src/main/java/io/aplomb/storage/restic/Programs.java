package io.aplomb.storage.restic;

import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.process.SystemPrograms;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Short ways to run the programs that backups use. */
public final class Programs {
    /** The limit of work that depends on the amount of data. */
    static final Duration LONG_LIMIT = Duration.ofDays(7);

    private static final int MAX_OUTPUT_BYTES = 1 << 16;

    private Programs() {}

    /** Runs a program, and returns its output. */
    public static String run(String... command) throws IOException, InterruptedException {
        return run(List.of(), command);
    }

    /** Runs a program with the permissions of an account, and returns its output. */
    public static String runAs(SystemAccount account, String... command)
            throws IOException, InterruptedException {
        return run(account.commandPrefix(), command);
    }

    /** Runs a program through another, such as env(1), and returns its output. */
    static String run(List<String> prefix, String... command)
            throws IOException, InterruptedException {
        List<String> line = Stream.concat(prefix.stream(), Stream.of(command)).toList();
        return SystemPrograms.output(
                command[0], SystemPrograms.runner(line).capture(MAX_OUTPUT_BYTES), LONG_LIMIT);
    }
}
