package io.aplomb.daemon.console;

import io.aplomb.host.process.StateDirectory;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A machine that runs, and whose files this process sees.
 *
 * @param root where its files are; another place after each boot
 */
public record SeenMachine(String name, Path root) {

    private Path socket() {
        return new StateDirectory(Path.of(root.toString(), StateDirectory.DEFAULT.toString()))
                .socket();
    }

    /** Whether a console can ask it. */
    public boolean hasDaemon() {
        return Files.exists(socket());
    }

    PlatformLine line() {
        return new DaemonLine(socket());
    }
}
