package io.aplomb.host.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** The file in which a server leaves its process id for {@code kill $(cat FILE)}. */
public final class PidFile {
    private PidFile() {}

    /** Writes the id of this process, replacing what the file held. */
    public static void write(Path file) throws IOException {
        var _ = Files.write(file, content());
    }

    /**
     * Takes it away, as keepalived does at its end: the number may soon be another process's. One
     * that a successor has written stays.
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
