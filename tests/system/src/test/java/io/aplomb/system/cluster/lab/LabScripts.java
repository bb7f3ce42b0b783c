package io.aplomb.system.cluster.lab;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Location of the lab's scripts in the source tree. They are used in place because copies would not
 * be executable.
 */
final class LabScripts {
    private static final String DIRECTORY = "tests/system/src/test/lab";

    private LabScripts() {}

    static Path directory() {
        Path above = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(above.resolve(DIRECTORY))) {
            above = above.getParent();
            if (above == null) {
                throw new IllegalStateException("not inside the project");
            }
        }
        return above.resolve(DIRECTORY);
    }
}
