package io.aplomb.host.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Writes and removes a server's pid file. */
public final class PidFile {
    private PidFile() {}

    /** Writes this process's PID, replacing the file's content. */
    public static void write(Path file) throws IOException {
        Files.write(file, content());
    }

    /**
     * Removes the file on exit, as keepalived does, since the PID may be reused. A file written by
     * a successor is kept.
     */
    public static void remove(Path file) throws IOException {
        if (Files.exists(file) && Arrays.equals(Files.readAllBytes(file), content())) {
            Files.delete(file);
        }
    }

    private static byte[] content() {
        return (ProcessHandle.current().pid() + "\n").getBytes(StandardCharsets.US_ASCII);
    }
}
