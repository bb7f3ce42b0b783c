package io.aplomb.databases.postgresql;

import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The directories in which the packages of Debian and of the PostgreSQL project have programs. */
public final class ProgramDirectories {
    /** Beyond the newest version that is searched for. */
    private static final int VERSION_LIMIT = 40;

    private ProgramDirectories() {}

    /** Returns all, with the newest version first. They need not exist. */
    public static Stream<Path> all() {
        Stream<Path> versioned =
                IntStream.iterate(VERSION_LIMIT, each -> each > 0, each -> each - 1)
                        .mapToObj(Integer::toString)
                        .flatMap(ProgramDirectories::of);
        return Stream.concat(
                versioned, Stream.of("/usr/local/pgsql/bin", "/usr/bin").map(Path::of));
    }

    /** Returns those of a major version. They need not exist. */
    public static Stream<Path> of(String version) {
        return Stream.of(
                        "/usr/lib/postgresql/" + version + "/bin", "/usr/pgsql-" + version + "/bin")
                .map(Path::of);
    }
}
