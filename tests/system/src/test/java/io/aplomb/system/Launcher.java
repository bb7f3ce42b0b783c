package io.aplomb.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The ./aplomb launcher, prepared before the first test that needs it. */
public final class Launcher {
    private static @Nullable Path ready;

    private Launcher() {}

    /**
     * Returns the script, after updating its jar and training its AOT cache so that it starts
     * quickly.
     */
    public static synchronized Path built() {
        Path launcher = ready;
        if (launcher == null) {
            Path root = ProjectDirectory.root();
            launcher = root.resolve("aplomb");
            succeed(launcher.toString(), "--version");
            succeed(root.resolve("build-tools/train-cache.sh").toString());
            ready = launcher;
        }
        return launcher;
    }

    /** Copies the jar and the driver beside it to a directory, and returns the jar's copy. */
    public static Path copyJar(Path directory) throws IOException {
        Path jar = built().resolveSibling("app/target/aplomb.jar");
        String driver = "mariadb-java-client.jar";
        Files.copy(jar.resolveSibling(driver), directory.resolve(driver));
        return Files.copy(jar, directory.resolve("aplomb.jar"));
    }

    /** Returns the directory of the jar's AOT caches, which need not exist. */
    public static Path caches() {
        Path root = ProjectDirectory.root();
        try {
            Process shell =
                    new ProcessBuilder(
                                    "sh",
                                    "-c",
                                    ". \"$0/build-tools/launch.sh\"; cache_directory \"$0/app/target/aplomb.jar\"",
                                    root.toString())
                            .start();
            return Path.of(
                    new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                            .strip());
        } catch (IOException failure) {
            throw new AssertionError("the shell does not start", failure);
        }
    }

    private static void succeed(String... command) {
        try {
            Process process =
                    new ProcessBuilder(command)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .redirectError(ProcessBuilder.Redirect.INHERIT)
                            .start();
            assertThat(process.waitFor()).as(command[0]).isZero();
        } catch (IOException failure) {
            throw new AssertionError("the launcher does not start", failure);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while preparing the launcher", stopped);
        }
    }
}
