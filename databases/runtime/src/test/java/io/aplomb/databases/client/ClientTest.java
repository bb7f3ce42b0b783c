package io.aplomb.databases.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.databases.model.Engine;
import io.aplomb.databases.server.LoopbackSet;
import io.aplomb.testkit.SystemTest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the shells and the dumps with real servers. */
@SystemTest
final class ClientTest {
    @TempDir private Path directory;

    /** Returns the rows that the shell prints for some SQL. */
    static List<String> sql(Login login, boolean readOnly, String sql)
            throws IOException, InterruptedException {
        List<String> arguments =
                login.engine() == Engine.POSTGRESQL
                        ? List.of("-qAt", "-v", "ON_ERROR_STOP=1")
                        : List.of("-N");
        return ClientProcess.lines(Client.of(login).shell(readOnly, arguments), sql);
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB"})
    void shellAndDump_workAsTheOwner_andWithoutPrivileges(Engine engine) throws Exception {
        check(engine, directory);
    }

    static void check(Engine engine, Path directory) throws Exception {
        try (LoopbackSet set = new LoopbackSet(engine, directory, Map.of())) {
            set.startPrimary();
            Login login = set.login();

            sql(
                    login,
                    false,
                    "CREATE TABLE notes (text varchar(9)); INSERT INTO notes VALUES ('été');");
            assertThat(sql(login, true, "SELECT text FROM notes;")).containsExactly("été");
            for (String write : List.of("DELETE FROM notes;", "DROP TABLE notes;")) {
                assertThatThrownBy(() -> sql(login, true, write))
                        .hasMessageMatching("(?is).*read.only transaction.*");
            }

            assertThat(
                            sql(
                                    login,
                                    false,
                                    "\\! id -u && id -G && grep NoNewPrivs /proc/self/status\n"))
                    .satisfiesExactly(
                            user -> assertThat(Integer.parseInt(user)).isBetween(60_750, 60_999),
                            groups ->
                                    assertThat(Integer.parseInt(groups)).isBetween(60_750, 60_999),
                            flag -> assertThat(flag).endsWith("1"));
            assertThat(Client.of(login).shell(false, List.of()).arguments())
                    .noneMatch(word -> word.contains(login.password()));

            ByteArrayOutputStream dump = new ByteArrayOutputStream();
            SqlClient.of(login).dumpTo(dump);
            assertThat(dump.toString(StandardCharsets.UTF_8))
                    .contains("CREATE TABLE", "été")
                    .doesNotContain("OWNER TO", "aplomb");

            if (engine != Engine.MYSQL && engine != Engine.POSTGRESQL) {
                assertThat(set.primary().workload().note()).contains("keeps no statistics");
            }

            Login wrong = new Login(login.set(), login.server(), "app", "app", "other");
            assertThatThrownBy(() -> SqlClient.of(wrong).dumpTo(dump))
                    .hasMessageMatching("(?s).*(authentication failed|Access denied).*");
        }
    }

    @Test
    void valkey_hasAShell_butNoDump() throws Exception {
        try (LoopbackSet set = new LoopbackSet(Engine.VALKEY, directory, Map.of())) {
            set.startPrimary();

            assertThat(
                            ClientProcess.lines(
                                    Client.of(set.login()).shell(false, List.of()),
                                    "SET a b\nGET a\n"))
                    .containsExactly("OK", "b");
            assertThatThrownBy(() -> SqlClient.of(set.login()))
                    .hasMessageContaining("aplomb backup");
        }
    }
}
