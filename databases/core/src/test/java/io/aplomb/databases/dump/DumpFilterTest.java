package io.aplomb.databases.dump;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import io.aplomb.databases.model.Engine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what an import loads of a dump, and what it finds in it. */
final class DumpFilterTest {
    private static final String TABLE = "CREATE TABLE t (a text);\n";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    private DumpSummary copy(Engine engine, String dump) throws IOException {
        out.reset();
        return DumpFilter.copy(
                engine, new ByteArrayInputStream(dump.getBytes(StandardCharsets.ISO_8859_1)), out);
    }

    private String loaded() {
        return out.toString(StandardCharsets.ISO_8859_1);
    }

    @Test
    void postgresql_losesWhatTheOwnerCannotRun_andKeepsItsLineNumbers() throws IOException {
        String dump =
                """
                -- PostgreSQL database dump
                \\restrict abc
                -- Dumped from database version 17.2 (Debian 17.2-1)
                SET transaction_timeout = 0;
                DROP DATABASE shop;
                ALTER TABLE ONLY public.t DROP CONSTRAINT t_pkey;
                CREATE DATABASE shop WITH TEMPLATE = template0;
                \\connect shop
                CREATE SCHEMA heroku_ext;
                CREATE EXTENSION IF NOT EXISTS "uuid-ossp" WITH SCHEMA heroku_ext;
                COMMENT ON EXTENSION "uuid-ossp" IS 'a; b';
                CREATE TABLE public.t (a text);
                ALTER TABLE public.t OWNER TO "u 1";
                ALTER TABLE ONLY public.t ADD PRIMARY KEY (a);
                CREATE EVENT TRIGGER e ON sql_drop
                   EXECUTE FUNCTION f();
                GRANT ALL ON TABLE public.t TO reader;
                -- PostgreSQL database dump complete
                """;

        DumpSummary summary = copy(Engine.POSTGRESQL, dump);

        assertThat(loaded().lines().filter(line -> !line.isEmpty()))
                .containsExactly(
                        "CREATE SCHEMA IF NOT EXISTS heroku_ext;",
                        "CREATE EXTENSION IF NOT EXISTS \"uuid-ossp\" WITH SCHEMA heroku_ext;",
                        "CREATE TABLE public.t (a text);",
                        "ALTER TABLE ONLY public.t ADD PRIMARY KEY (a);");
        assertThat(loaded()).hasLineCount((int) dump.lines().count());
        assertThat(summary.version()).hasToString("Optional[PostgreSQL 17]");
        assertThat(summary.extensions()).containsExactly(entry("uuid-ossp", "heroku_ext"));
        assertThat(summary.notes()).containsExactly("Each event trigger is left out.");
    }

    @Test
    void postgresql_dataAndBodiesThatLookLikeStatements_stayAsTheyAre() throws IOException {
        String dump =
                """
                CREATE TABLE "A b" (a text DEFAULT 'x\\', b text DEFAULT E'\\';');
                CREATE FUNCTION f(int) RETURNS int AS $_$ SELECT $1; $$;
                GRANT ALL ON t TO x; \\! id $_$;
                CREATE FUNCTION g() RETURNS void BEGIN ATOMIC SELECT CASE WHEN true THEN 1 END;
                INSERT INTO t VALUES (1); END;
                CREATE RULE r AS ON DELETE TO t DO (SELECT 1; INSERT INTO t VALUES (1););
                COPY "A b" (a, b) FROM stdin;
                GRANT ALL ON t TO x;\t'
                -- PostgreSQL database dump\t\\N
                \\\\.\t\377
                \\.
                INSERT INTO public.u (a) VALUES ('(;'), (f(2)) ON CONFLICT (a) DO NOTHING;
                """;

        DumpSummary summary = copy(Engine.POSTGRESQL, dump);

        assertThat(loaded()).isEqualTo(dump);
        assertThat(summary.rows()).containsExactly(entry("\"A b\"", 3L), entry("public.u", 2L));
    }

    @Test
    void mysql_losesDefinersAndOtherEngines_butNoData() throws IOException {
        String rows =
                "INSERT INTO `a b` VALUES (1,'\\');\nUSE x; DEFINER=`a`@`b` \0\377'),\n(2,\"),(\");";
        DumpSummary summary =
                copy(
                        Engine.MARIADB,
                        """
                        /*M!999999\\- enable the sandbox mode */
                        -- MySQL dump 10.13
                        -- Server version\t8.0.35
                        SET @@SESSION.SQL_LOG_BIN= 0;
                        SET @@GLOBAL.GTID_PURGED=/*!80000 '+'*/ 'a:1';
                        /*!40000 DROP DATABASE IF EXISTS `shop`*/;
                        USE `shop`;
                        CREATE TABLE `a b` (`it's` int
                        ) ENGINE=Aria DEFAULT CHARSET=latin1 PAGE_CHECKSUM=1;
                        %s
                        DELIMITER ;;
                        /*!50003 CREATE*/ /*!50017 DEFINER=`ad``min`@`%%`*/ /*!50003 TRIGGER x BEGIN -- it's
                        INSERT INTO log VALUES (1); END */;;
                        DELIMITER ;
                        -- Dump completed on 2026-01-01
                        """
                                .formatted(rows));

        assertThat(loaded().strip())
                .isEqualTo(
                        """
                        CREATE TABLE `a b` (`it's` int
                        ) ENGINE=InnoDB DEFAULT CHARSET=latin1;
                        %s
                        DELIMITER ;;
                        /*!50003 CREATE*/ /*!50017 */ /*!50003 TRIGGER x BEGIN -- it's
                        INSERT INTO log VALUES (1); END */;;
                        DELIMITER ;\
                        """
                                .formatted(rows));
        assertThat(summary.rows()).containsExactly(entry("`a b`", 2L));
        assertThat(summary.version()).contains(new ServerVersion("MySQL", 8, 0));
    }

    @Test
    void statementOfMegabytes_isCopiedAndCounted() throws IOException {
        String dump = TABLE + "INSERT INTO t VALUES " + "('a\\'),('),".repeat(200_000) + "('');\n";

        assertThat(copy(Engine.MYSQL, dump).rows()).containsExactly(entry("t", 200_001L));
        assertThat(loaded().equals(dump)).isTrue();
    }

    @Test
    void dumpThatIsCutAnywhere_isRefused() throws IOException {
        String dump =
                "-- PostgreSQL database dump\n"
                        + TABLE
                        + "COPY t (a) FROM stdin;\nx\n\\.\n/* a */ SELECT $a$;$a$, '';\n-- PostgreSQL database dump complete";

        assertThat(copy(Engine.POSTGRESQL, dump).totalRows()).isOne();
        for (int length = 0; length < dump.length(); length++) {
            String beginning = dump.substring(0, length);
            assertThatThrownBy(() -> copy(Engine.POSTGRESQL, beginning), beginning)
                    .isInstanceOf(IOException.class);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "POSTGRESQL | \\! id | line 2: the dump has a command of psql",
                "POSTGRESQL | SELECT 1 \\g /tmp/x | contains a command of psql",
                "POSTGRESQL | \\connect a~\\connect b | several databases",
                "POSTGRESQL | -- PostgreSQL database cluster dump | whole server",
                "POSTGRESQL | -- MariaDB dump 10.19 | PostgreSQL cannot load",
                "MARIADB | -- PostgreSQL database dump | MySQL cannot load",
                "MARIADB | USE a;~USE b; | several databases",
                "MARIADB | \\! id | a command of the client",
                "MARIADB | -- MariaDB dump 10.19 | incomplete"
            })
    void unsuitableDump_isRefused(Engine engine, String lines, String error) {
        assertThatThrownBy(() -> copy(engine, TABLE + lines.replace('~', '\n') + "\n"))
                .hasMessageContaining(error);
    }

    @ParameterizedTest
    @CsvSource({
        "10.11.6-MariaDB-log, 5.5.5-10.6.1-MariaDB, true",
        "10.11.6-MariaDB, 10.11.19-MariaDB, true",
        "10.11.6-MariaDB, 11.4.1-MariaDB, false",
        "8.0.35, 8.4.2, false",
        "10.11.6-MariaDB, 8.0.35, false"
    })
    void version_includesOnlyOlderSeriesOfItsProduct(String own, String source, boolean expected) {
        assertThat(
                        ServerVersion.ofMysql(own)
                                .orElseThrow()
                                .includes(ServerVersion.ofMysql(source).orElseThrow()))
                .isEqualTo(expected);
    }
}
