package io.aplomb.lab.cli;

import java.nio.file.Path;

/** The locations of the demo's files in the project's directory. */
public final class DemoFiles {
    /** The name under which {@code aplomb lab up} starts the demo's platform. */
    public static final String TOPOLOGY = "progres";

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

    /** Returns the platform file. */
    public static Path platform() {
        return example().resolve("platform.yaml");
    }
}
