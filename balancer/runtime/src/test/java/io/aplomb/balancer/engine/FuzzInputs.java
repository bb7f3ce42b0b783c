package io.aplomb.balancer.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Committed inputs of a fuzz target. The build replays them without Jazzer's agent, which would
 * slow down all later tests in the process.
 */
public final class FuzzInputs {
    private FuzzInputs() {}

    /** Lists the inputs in the directory that Jazzer reads and writes its findings to. */
    public static List<Path> of(Class<?> test, String target) throws IOException {
        try (var files =
                Files.list(
                        Path.of(
                                "src/test/resources",
                                test.getName().replace('.', '/') + "Inputs",
                                target))) {
            return files.sorted().toList();
        }
    }
}
