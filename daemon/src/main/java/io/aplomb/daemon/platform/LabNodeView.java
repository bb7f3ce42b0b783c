package io.aplomb.daemon.platform;

import io.aplomb.host.process.StateDirectory;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A running lab machine whose files this process can access.
 *
 * @param root its root directory, which changes with each boot
 */
public record LabNodeView(String name, Path root) {

    private Path socket() {
        return new StateDirectory(Path.of(root.toString(), StateDirectory.DEFAULT.toString()))
                .socket();
    }

    /** Returns whether its daemon's socket exists, so that the console can query it. */
    public boolean hasDaemon() {
        return Files.exists(socket());
    }

    NodeClient client() {
        return new DaemonNodeClient(socket());
    }
}
