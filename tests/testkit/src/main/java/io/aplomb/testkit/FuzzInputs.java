package io.aplomb.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.ThrowingConsumer;

/**
 * The committed inputs of a fuzz target. The build replays them without Jazzer's agent, which would
 * slow down all other tests in the process. Jazzer's own tests run only with {@code JAZZER_FUZZ=1}.
 * Thread-safe.
 */
public final class FuzzInputs {
    private FuzzInputs() {}

    /**
     * Passes the empty input to a target, as Jazzer does, and then each file of the directory to
     * which Jazzer writes the findings of that method.
     *
     * @throws AssertionError with the name of the input if the target throws, or if there is no
     *     file
     */
    public static void replay(Class<?> test, String method, ThrowingConsumer<byte[]> target)
            throws IOException {
        Path directory =
                Path.of("src/test/resources", test.getName().replace('.', '/') + "Inputs", method);
        List<Path> inputs;
        try (Stream<Path> files = Files.list(directory)) {
            inputs = files.sorted().toList();
        }
        assertThat(inputs).as("the files in %s", directory).isNotEmpty();
        assertThatCode(() -> target.accept(new byte[0]))
                .as("the empty input")
                .doesNotThrowAnyException();
        for (Path input : inputs) {
            assertThatCode(() -> target.accept(Files.readAllBytes(input)))
                    .as("%s", input)
                    .doesNotThrowAnyException();
        }
    }
}
