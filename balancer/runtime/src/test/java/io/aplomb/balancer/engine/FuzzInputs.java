package io.aplomb.balancer.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The committed inputs of a fuzz target. A build replays them without Jazzer's agent, which would
 * slow down every later test of the same process.
 */
public final class FuzzInputs {
    private FuzzInputs() {}

    /** Where Jazzer reads them, and writes what it finds. */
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
