package io.aplomb.testkit;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The command line of a JVM that a test starts without the launcher. It has the options that
 * Aplomb's code depends on (build-tools/launch.sh). Thread-safe.
 */
public final class ChildJvm {
    /** With fewer carrier threads, virtual threads can deadlock while they load classes. */
    private static final List<String> JAVA =
            List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Djdk.virtualThreadScheduler.parallelism=32",
                    "--enable-native-access=ALL-UNNAMED",
                    "--sun-misc-unsafe-memory-access=allow",
                    "-XX:TieredStopAtLevel=1");

    private ChildJvm() {}

    /** Returns the command, followed by further options, the main class and its arguments. */
    public static List<String> command(String... arguments) {
        return Stream.concat(JAVA.stream(), Stream.of(arguments)).toList();
    }

    /** Returns the start of a shell command for a {@link Guest}, which has little memory. */
    public static String inGuest() {
        return command("-XX:+UseSerialGC", "-XX:-UsePerfData", "-Xmx64m").stream()
                .collect(Collectors.joining("' '", "'", "'"));
    }
}
