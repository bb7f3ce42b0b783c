package io.aplomb.lab.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The locations of the demo's files and of the examples in the project's directory. */
public final class DemoFiles {
    /** The example platforms that {@code aplomb lab up} knows by name. */
    static final List<String> NAMED_PLATFORMS = List.of("module16", "progres");

    /** System property that the launcher sets to its own path in the project directory. */
    private static final String LAUNCHER = "aplomb.program";

    private DemoFiles() {}

    /** Returns the launcher that has started this process. */
    public static Path launcher() {
        return Path.of(System.getProperty(LAUNCHER, "aplomb")).toAbsolutePath();
    }

    /** Returns the directory of the example application. */
    public static Path example() {
        return launcher().resolveSibling("examples").resolve("progres");
    }

    /**
     * Returns the file of one of the {@link #NAMED_PLATFORMS}.
     *
     * @throws IOException if the program was installed without the examples
     */
    static Path platform(String name) throws IOException {
        String file = "examples/platforms/%s/platform.yaml".formatted(name);
        if (!Files.exists(launcher().resolveSibling(file))) {
            throw new IOException(
                    "the lab %s is the file %s of Aplomb's sources, which is not installed; get the sources, and give the path of that file"
                            .formatted(name, file));
        }
        return launcher().resolveSibling(file);
    }

    /** Returns the demo's platform file. */
    public static Path platform() {
        return example().resolve("platform.yaml");
    }
}
