package io.aplomb.doctor.gather;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Runs external programs and captures their output. */
final class CommandOutput {
    private static final int LIMIT_SECONDS = 10;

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
        String[] command = new String[arguments.length + 1];
        command[0] = file.get().toString();
        System.arraycopy(arguments, 0, command, 1, arguments.length);
        Path output = Files.createTempFile("aplomb-doctor", ".out");
        Path errorOutput = Files.createTempFile("aplomb-doctor", ".err");
        try {
            // Use files, because reading from the pipe of a hung program would block.
            Process process =
                    new ProcessBuilder(command)
                            .redirectOutput(output.toFile())
                            .redirectError(errorOutput.toFile())
                            .start();
            process.getOutputStream().close();
            boolean ended = process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS);
            Process _ = process.destroyForcibly();
            if (!ended || process.exitValue() != 0) {
                String why = ended ? Files.readString(errorOutput).strip() : "hangs";
                throw new IOException(String.join(" ", command) + ": " + why);
            }
            return Optional.of(Files.readString(output));
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IOException(program + " was interrupted", stopped);
        } finally {
            Files.delete(output);
            Files.delete(errorOutput);
        }
    }

    private static Optional<Path> find(String program) {
        String directories = System.getenv().getOrDefault("PATH", "") + SYSTEM_DIRECTORIES;
        return Arrays.stream(directories.split(":"))
                .filter(directory -> !directory.isEmpty())
                .map(directory -> Path.of(directory, program))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }
}
