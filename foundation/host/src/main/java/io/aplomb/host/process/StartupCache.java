package io.aplomb.host.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The ahead-of-time cache (JEP 483) of a JVM that this process starts from its own jar.
 *
 * <p>JDK 25 does not notice that a cache was made from another jar, and would run the old classes.
 * The launcher therefore names a directory of caches after the jar's checksum, and passes it in a
 * system property (build-tools/launch.sh). Thread-safe.
 */
public enum StartupCache {
    /** The cache of the load balancer. */
    PROXY,
    /** The cache of the watchdog process. */
    WATCHDOG;

    private static final String DIRECTORY = "aplomb.caches";

    /** Names a directory in which a training run writes the caches of its child processes. */
    private static final String TRAINING = "aplomb.training";

    /**
     * Returns the cache, unless there is none or the jar has been replaced since this JVM began.
     */
    public Optional<Path> file() {
        return in(DIRECTORY).filter(Files::exists).filter(_ -> isJarUnchanged());
    }

    /** Returns the JVM options that use the cache, if there is one. */
    public List<String> options() {
        return file().map(
                        file -> portable("-XX:AOTCache=" + file, "-Xlog:aot=off", "-Xlog:cds=off"))
                .orElse(List.of());
    }

    /** Returns the JVM options that create the cache, if this is a training run. */
    public Optional<List<String>> trainingOptions() {
        return in(TRAINING).map(file -> portable("-XX:AOTCacheOutput=" + file));
    }

    /** A cache is copied to other processors, so it must have no machine code; see launch.sh. */
    private static List<String> portable(String... options) {
        return Stream.concat(
                        Stream.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching"),
                        Stream.of(options))
                .toList();
    }

    private Optional<Path> in(String property) {
        return Optional.ofNullable(System.getProperty(property))
                .map(directory -> Path.of(directory, name().toLowerCase(Locale.ROOT) + ".aot"));
    }

    private static boolean isJarUnchanged() {
        try {
            // The time of the last status change, unlike the modification time, cannot be set.
            Path jar = Path.of(System.getProperty("java.class.path"));
            Instant changed = ((FileTime) Files.getAttribute(jar, "unix:ctime")).toInstant();
            return ProcessHandle.current()
                    .info()
                    .startInstant()
                    .filter(changed::isBefore)
                    .isPresent();
        } catch (IOException missing) {
            return false;
        }
    }
}
