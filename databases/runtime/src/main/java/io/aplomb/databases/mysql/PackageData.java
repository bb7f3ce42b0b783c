package io.aplomb.databases.mysql;

import io.aplomb.databases.server.Account;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The data directory of a server whose option files name none. It is {@code /var/lib/mysql} with
 * most packages, but {@code /var/lib/mariadb} with Debian's and Ubuntu's since MariaDB 11.8.6.
 */
final class PackageData {
    /** The parent of the directories of packages. */
    static final Path PARENT = Path.of("/var/lib");

    private static final String USUAL = "mysql";

    /** No other process of the account {@code nobody} has this group, so none can trace it. */
    private static final int UNUSED_GROUP = 65533;

    private static final String BUILT_IN =
            "\"$1\" --no-defaults --help --verbose 2>/dev/null | sed -n 's/^datadir  *//p'";

    private PackageData() {}

    /**
     * Returns the directory that is built into a server, if it is one below a parent.
     *
     * @param parent {@link #PARENT}, except in tests
     */
    static Path find(Path parent, Path server) throws IOException, InterruptedException {
        Path usual = parent.resolve(USUAL);
        // For its help, a server opens the system tables for writing if its account may.
        if (isOfASet(usual) || System.getProperty("user.name").equals(USUAL)) {
            return usual;
        }
        Account nobody = Account.of("nobody");
        Account harmless = new Account(nobody.name(), nobody.system().withGroup(UNUSED_GROUP));
        String answer = harmless.run("sh", "-c", BUILT_IN, "sh", server.toString()).strip();
        return answer.matches(Pattern.quote(parent + "/") + "\\w[\\w.-]*/?")
                ? Path.of(answer)
                : usual;
    }

    /**
     * A set keeps its directory when an upgrade of the package changes the default. During a clone,
     * only the siblings exist.
     */
    private static boolean isOfASet(Path data) {
        return Stream.of("/aplomb-identity", ".aplomb", ".aplomb-tmp", ".aplomb-clone")
                .anyMatch(suffix -> Files.exists(Path.of(data + suffix)));
    }
}
