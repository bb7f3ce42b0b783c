package io.aplomb.cluster.agent;

import io.aplomb.testkit.Executables;
import io.aplomb.testkit.Polling;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The script {@code ./slow}, which notes each SIGTERM, and needs half a second to exit. */
final class SlowProgram {
    /** The notes of a program that has had one signal and enough time. */
    static final String CLEAN_EXIT = "signal\nexit\n";

    private static final String SCRIPT =
            """
            #!/bin/sh
            trap 'echo signal >>notes' TERM
            : >notes
            until [ -s notes ]; do sleep 0.05; done 2>/dev/null
            sleep 0.5
            echo exit >>notes
            """;

    private final Path notes;

    /** Writes the script into the directory in which it will run. */
    SlowProgram(Path directory) throws IOException {
        this.notes = directory.resolve("notes");
        Executables.make(Files.writeString(directory.resolve("slow"), SCRIPT));
    }

    void awaitStart() throws Exception {
        Polling.await("the start", () -> Files.exists(notes), () -> "");
    }

    String notes() throws IOException {
        return Files.readString(notes);
    }
}
