package io.aplomb.system.cluster;

import java.nio.file.Files;
import java.nio.file.Path;

/** Location of the lab's scripts in the source tree. They are used in place because copies would not be executable. */
final class Resources {
    private static final String FOLDER = "tests/system/src/test/lab";

    private Resources() {}

    static Path folder() {
        Path above = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(above.resolve(FOLDER))) {
            above = above.getParent();
            if (above == null) {
                throw new IllegalStateException("not inside the project");
            }
        }
        return above.resolve(FOLDER);
    }
}
