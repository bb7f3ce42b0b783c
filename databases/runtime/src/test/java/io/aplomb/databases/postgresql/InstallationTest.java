package io.aplomb.databases.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.databases.server.Account;
import io.aplomb.host.account.SystemAccount;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the choice between two installed versions, each with its own data directory. */
class InstallationTest {
    /** The identifier of the database {@code template1}, which every cluster has. */
    private static final int TEMPLATE = 1;

    private static final int USER_DATABASE = 16384;

    @TempDir private Path directory;

    private Installation installed(int version) throws IOException {
        Path data = directory.resolve(version + "/main");
        return new Installation(
                new Account("postgres", SystemAccount.current()),
                directory.resolve(version + "/bin"),
                version,
                data,
                data.resolve("postgresql.conf"));
    }

    /** Creates the files of a cluster whose identifier is its version. */
    private void createCluster(int version, int database) throws IOException {
        Path data = installed(version).data();
        for (String name : List.of("global", "pg_tblspc", "base/" + database)) {
            Files.createDirectories(data.resolve(name));
        }
        Files.writeString(data.resolve("PG_VERSION"), version + "\n");
        Files.write(
                data.resolve("global/pg_control"),
                ByteBuffer.allocate(64).order(ByteOrder.nativeOrder()).putLong(version).array());
    }

    private Optional<Integer> chosen(String wanted, String identity) throws IOException {
        return Installation.choose(List.of(installed(18), installed(15)), wanted, identity)
                .map(Installation::version);
    }

    @Test
    void nodeWithoutData_takesTheRecordedVersion_orElseTheNewest() throws IOException {
        assertThat(chosen("15", "15")).contains(15);
        assertThat(chosen("", "")).contains(18);
    }

    @Test
    void recordedVersion_thatIsNotInstalled_isNotReplaced() throws IOException {
        assertThat(chosen("16", "")).isEmpty();
        assertThat(Installation.choose(List.of(installed(18)), "15", "")).isEmpty();
    }

    @Test
    void adoption_takesTheVersionWithData_andNotThePackagesEmptyCluster() throws IOException {
        createCluster(15, USER_DATABASE);
        createCluster(18, TEMPLATE);

        assertThat(chosen("", "")).contains(15);
    }

    @Test
    void dataInBothVersions_isRefused_unlessOneIsThatOfTheSet() throws IOException {
        createCluster(15, USER_DATABASE);
        createCluster(18, USER_DATABASE);

        assertThatThrownBy(() -> chosen("", "")).hasMessageContaining("all have data");
        assertThat(chosen("", "15")).contains(15);
    }
}
