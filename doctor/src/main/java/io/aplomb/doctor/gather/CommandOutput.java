package io.aplomb.doctor.gather;

import io.aplomb.host.process.ProcessRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Runs external programs and captures their output. */
final class CommandOutput {
    private static final int LIMIT_SECONDS = 10;

    /** Limit on captured output, large enough for a firewall with millions of addresses. */
    private static final int OUTPUT_BYTES = 1 << 28;

    /** Administrative programs are often not on an ordinary user's PATH. */
    private static final String SYSTEM_DIRECTORIES = ":/usr/local/sbin:/usr/sbin:/sbin";

    private CommandOutput() {}

    /**
     * Returns a program's standard output; empty if it is not installed.
     *
     * @throws IOException with its error output, if it fails or times out
     */
    static Optional<String> of(String program, String... arguments) throws IOException {
        Optional<Path> file = find(program);
        if (file.isEmpty()) {
            return Optional.empty();
        }
        List<String> command = new ArrayList<>(List.of(file.get().toString()));
        command.addAll(List.of(arguments));
        try {
            ProcessRunner.Result result =
                    new ProcessRunner(command)
                            .capture(OUTPUT_BYTES)
                            .run(LIMIT_SECONDS, TimeUnit.SECONDS);
            if (result.status() != 0) {
                String why = result.timedOut() ? "hangs" : result.errors().strip();
                throw new IOException(String.join(" ", command) + ": " + why);
            }
            return Optional.of(result.output());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IOException(program + " was interrupted", stopped);
        }
    }

    private static Optional<Path> find(String program) {
        String directories = System.getenv().getOrDefault("PATH", "") + SYSTEM_DIRECTORIES;
        // An empty entry would mean the working directory.
        return ProcessRunner.find(program, directories.replaceAll("^:+|:(?=:)", ""));
    }
}
