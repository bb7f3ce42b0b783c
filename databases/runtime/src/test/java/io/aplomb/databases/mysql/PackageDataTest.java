package io.aplomb.databases.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Executables;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackageDataTest {
    @TempDir private Path parent;

    /** Returns the directory for a server whose help has a line as those of MariaDB and MySQL. */
    private Path find(String builtIn) throws Exception {
        Files.setPosixFilePermissions(parent, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path server = Files.createTempFile(parent, "server", "");
        Files.writeString(
                server,
                "#!/bin/sh\necho '  -h, --datadir=name'; echo 'datadir    %s'".formatted(builtIn));
        Executables.make(server);
        return PackageData.find(parent, server);
    }

    @Test
    void find_takesTheServersOwnDirectory_ifThatIsAPackages() throws Exception {
        assertThat(find(parent + "/mariadb/")).isEqualTo(parent.resolve("mariadb"));
        assertThat(find("/usr/local/mysql/data/")).isEqualTo(parent.resolve("mysql"));
        assertThat(find("")).isEqualTo(parent.resolve("mysql"));
    }

    @Test
    void find_afterAnUpgradeThatMovesTheDefault_keepsTheDirectoryOfASet() throws Exception {
        Path former = Files.createDirectory(parent.resolve("mysql"));
        assertThat(find(parent + "/mariadb/")).isEqualTo(parent.resolve("mariadb"));

        Files.createFile(former.resolve("aplomb-identity"));
        assertThat(find(parent + "/mariadb/")).isEqualTo(former);
    }
}
