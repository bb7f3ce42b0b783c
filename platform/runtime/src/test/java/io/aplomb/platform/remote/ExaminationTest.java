package io.aplomb.platform.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aplomb.host.process.ProcessRunner;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.compile.Desired;
import io.aplomb.testkit.Executables;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExaminationTest {
    private static final String FILE =
            """
            name: shop
            machines: {n1: 192.0.2.11, n2: 192.0.2.12, n3: 192.0.2.13}
            entry: {address: 192.0.2.100}
            applications:
              web: {on: [n1, n2], %s}
            %s
            """;

    private static final String PLAIN = "command: ./server";
    private static final String MEMBER = "has /var/lib/aplomb/cluster/membership";

    @TempDir private Path directory;

    @SuppressWarnings("NullAway.Init") // each test describes its platform first
    private Desired desired;

    private final List<String> factsOfN2 = new ArrayList<>();
    private boolean rebuild;

    private void describe(String application, String sections) throws IOException {
        Files.createDirectories(directory.resolve("web"));
        Files.writeString(directory.resolve("web/server"), "");
        Path file = directory.resolve("platform.yaml");
        Files.writeString(file, FILE.formatted("files: web, " + application, sections));
        Source source = Source.read(file.toString());
        desired = source.compile(source.contents().main());
    }

    private void describeDatabase(String engine) throws IOException {
        describe(PLAIN, "database: {engine: %s, on: [n1, n2]}".formatted(engine));
    }

    private RemoteMachine machine(String name, List<String> lines) {
        Set<String> facts = new HashSet<>(lines);
        facts.addAll(List.of("has apt-get", "has useradd"));
        return new RemoteMachine(
                new Ssh(name, name, Map.of()),
                facts,
                desired.requirements().stream().filter(it -> it.machine().equals(name)).toList());
    }

    /** Returns the obstacles of n1, from the lines of its examination and of apt. */
    private List<String> obstacles(String... lines) {
        RemoteMachine n1 = machine("n1", List.of(lines));
        RemoteSite site = new RemoteSite(desired.platform(), List.of(n1, machine("n2", factsOfN2)));
        return new Examination(desired, site, rebuild).obstacles(n1, new Apt.Offer(List.of(lines)));
    }

    @Test
    void candidate_ofMariadb_mustBeOfAKnownSeries() throws IOException {
        describeDatabase("mariadb");
        String backup = "candidate mariadb-backup 1";

        assertThat(obstacles(backup, "candidate mariadb-server 1:10.11.14-0+deb12u2")).isEmpty();
        assertThat(obstacles(backup, "candidate mariadb-server 1:11.8.6-5")).isEmpty();
        assertThat(obstacles(backup, "candidate mariadb-server 1:10.6.22-0ubuntu0.22.04.1"))
                .containsExactly(
                        "n1 would get the package mariadb-server, but MariaDB 10.6 is too old; Aplomb needs MariaDB 10.11 to 11.8; add MariaDB's repository of 11.8 to apt's sources");
        assertThat(obstacles(backup, "candidate mariadb-server 1:12.3.2+maria~deb13"))
                .singleElement()
                .asString()
                .contains("MariaDB 12.3 is too new");
    }

    @Test
    void language_mustBeNewEnough_onTheMachineOrInThePackageThatItWouldGet() throws IOException {
        describe(PLAIN + ", packages: npm, requires: node >= 20.9", "");
        String npm = "candidate npm 9";
        String refusal =
                "n1 lacks Node.js 20.9 or later (install it from NodeSource's repository, use a newer system, deploy an image, or lower 'requires')";

        assertThat(obstacles("has package:npm", "has node>=20.9")).isEmpty();
        assertThat(obstacles("has package:npm")).containsExactly(refusal);
        assertThat(obstacles(npm, "Inst nodejs (20.19.2+dfsg-1 Debian:13 [amd64])")).isEmpty();
        assertThat(obstacles(npm, "Inst nodejs (18.20.4+dfsg-1 Debian:12 [amd64])"))
                .containsExactly(refusal);

        describe(PLAIN + ", packages: python3-venv, requires: python3 >= 3.12", "");
        String venv = "candidate python3-venv 3";
        assertThat(obstacles(venv, "Inst python3-venv (3.13.5-1 Debian:13)")).isEmpty();
        assertThat(obstacles(venv, "Inst python3-venv (3.11.2-1+b1 Debian:12)")).hasSize(1);

        describe(PLAIN + ", packages: default-jdk-headless, requires: java >= 21", "");
        String java = "candidate default-jdk-headless 2";
        assertThat(obstacles(java, "Inst default-jdk-headless (2:1.21-76 Debian:13)")).isEmpty();
        assertThat(obstacles(java, "Inst default-jdk-headless (2:1.17-74 Debian:12)")).hasSize(1);
    }

    @Test
    void extension_mustBeOnEachDatabaseServer_whichGetsPostgis() throws IOException {
        String server = "has /usr/lib/postgresql/*/bin/postgres";
        describe(PLAIN + ", extensions: [postgis, vector]", "database: {engine: postgresql}");

        assertThat(machine("n3", List.of(server)).missingPackages())
                .containsExactly("postgresql-postgis");
        assertThat(obstacles(server, "candidate postgresql-postgis 3"))
                .containsExactly(
                        "n1 lacks PostgreSQL's extension vector; install its package there, or name that in the 'packages' of an application that runs there");

        describe(PLAIN + ", extensions: citext", "database: {engine: postgresql}");
        assertThat(obstacles(server, "has /usr/share/postgresql/*/extension/citext.control"))
                .isEmpty();
        assertThat(obstacles("candidate postgresql 17", "Inst postgresql (17 Debian:13)"))
                .isEmpty();
    }

    @Test
    void mysql_thatIsMissingOrOldOrMariadb_isRefusedWithTheRemedy() throws IOException {
        describeDatabase("mysql");

        assertThat(obstacles("conflict E: Package 'mysql-server' has no installation candidate"))
                .containsExactly(
                        "the package sources of n1 have no mysql-server; add Oracle's repository of MySQL 8.4 to apt's sources, or write 'engine: mariadb'");
        assertThat(obstacles("candidate mysql-server 8.0.43-0ubuntu0.24.04.1").getFirst())
                .contains("MySQL 8.0 is too old");
        assertThat(obstacles("candidate mysql-server 9.7.4-2")).isEmpty();
        assertThat(obstacles("has mysqld", "version mysqld mysqld  Ver 10.11.14-MariaDB-0"))
                .singleElement()
                .asString()
                .contains("is MariaDB's");
    }

    @Test
    void newerVersion_isAccepted_onlyWhereExistingDataMayNeedIt() throws IOException {
        describeDatabase("postgresql");
        String candidate = "candidate postgresql 19+290";
        factsOfN2.add("version postgres postgres (PostgreSQL) 19.1");
        assertThat(obstacles(candidate).getFirst()).contains("PostgreSQL 19 is too new");

        factsOfN2.add(MEMBER);
        assertThat(obstacles(candidate)).isEmpty();
        assertThat(obstacles("candidate postgresql 20+300")).hasSize(1);

        rebuild = true;
        assertThat(obstacles("candidate postgresql 20+300")).isEmpty();
        assertThat(obstacles("candidate postgresql 12+214")).hasSize(1);
    }

    @Test
    void installedVersion_isRefused_unlessTheMachineIsAMemberOrHasAnother() throws IOException {
        describeDatabase("postgresql");
        String old = "version postgres postgres (PostgreSQL) 12.22";

        assertThat(obstacles("has postgres", old).getFirst())
                .startsWith("on n1, the installed PostgreSQL 12.22 is too old");
        assertThat(obstacles("has postgres", old, MEMBER)).isEmpty();
        assertThat(obstacles("has postgres", old, old.replace("12.22", "17.6"))).isEmpty();
    }

    @Test
    void resticAndRedis_ofUbuntu2204_areTooOld() throws IOException {
        describe(PLAIN, "valkey: {on: [n1, n2]}\nbackups: {to: /srv/backups}");

        assertThat(obstacles("candidate restic 0.12.1-2", "candidate redis-server 5:6.0.16-1"))
                .satisfiesExactly(
                        redis -> assertThat(redis).contains("Redis 6.0 is too old"),
                        restic -> assertThat(restic).contains("restic 0.12 is too old"));
        assertThat(
                        obstacles(
                                "has restic",
                                "version restic restic 0.18.0 compiled with go1.24.4",
                                "has valkey-server",
                                "version valkey-server Valkey server v=9.1.0 sha=30d80890:0"))
                .isEmpty();
    }

    @Test
    void program_thatIsMissing_isRefused_unlessAPackageMayBringIt() throws IOException {
        describe(PLAIN + ", build: npm ci", "");
        assertThat(obstacles())
                .containsExactly(
                        "n1 lacks the program npm; name its Debian package in the application's 'packages', or install it there");

        describe(PLAIN + ", build: npm ci, packages: nodejs", "");
        assertThat(obstacles("candidate nodejs 20")).isEmpty();
        assertThat(obstacles("has package:nodejs")).hasSize(1);

        describe("php: ., release: php artisan migrate", "");
        assertThat(obstacles("candidate php-fpm 2:8.2+93")).isEmpty();
    }

    @Test
    void package_thatAptCannotInstall_isRefusedWithTheReason() throws IOException {
        describe(PLAIN + ", packages: libvips", "");

        assertThat(obstacles().getFirst()).contains("have no libvips; correct its name");
        assertThat(obstacles("warning Failed to fetch").getFirst())
                .endsWith("apt-get update has reported: Failed to fetch");
        assertThat(obstacles("failure not signed"))
                .containsExactly("apt-get update fails on n1: not signed");
        assertThat(obstacles("candidate libvips 8", "conflict libvips : Conflicts: x"))
                .containsExactly("apt cannot install the packages on n1: libvips : Conflicts: x");
    }

    private static String listener(String address, String process) {
        return "LISTEN 0      511    %s  0.0.0.0:*    users:((\"%s\",pid=7,fd=6))"
                .formatted(address, process);
    }

    @Test
    void port_ofAnotherProgram_isRefused_whereTheAddressesOverlap() throws IOException {
        describeDatabase("postgresql");
        String server = "has postgres";

        assertThat(obstacles(server, listener("127.0.0.1:80", "nginx")))
                .containsExactly(
                        "the load balancer needs port 80 on n1, where nginx listens; stop and disable that program");
        for (String address : List.of("*:8080", "0.0.0.0:2224", "[::ffff:127.0.0.1]:6432")) {
            assertThat(obstacles(server, listener(address, "other"))).as(address).hasSize(1);
            assertThat(obstacles(server, listener(address, "other"), MEMBER)).isEmpty();
        }
        for (String address : List.of("127.0.0.1:8080", "[::]:8080")) {
            assertThat(obstacles(server, listener(address, "other")))
                    .singleElement()
                    .asString()
                    .contains("needs port 8080");
        }
        for (String address : List.of("127.0.0.1:2224", "127.0.0.53%lo:53", "*:800")) {
            assertThat(obstacles(server, listener(address, "other"))).as(address).isEmpty();
        }
        assertThat(obstacles(server, listener("0.0.0.0:5432", "postgres"))).isEmpty();
        assertThat(obstacles(server, listener("0.0.0.0:5432", "docker-proxy"))).hasSize(1);
    }

    @Test
    void remaining_onThisComputer_hasTheRealProgramsPackagesAndListeners() throws Exception {
        assumeTrue(Files.exists(Path.of("/etc/debian_version")), "this is not Debian");
        assumeTrue(ProcessRunner.find("ss", SystemPrograms.SEARCH_PATH).isPresent(), "no ss");
        program("ssh", "while [ \"$1\" != -- ]; do shift; done; exec sh -c \"$3\"");
        program("id", "[ $1 = -u ] && echo 0 || exec /usr/bin/id \"$@\"");
        program("uname", "echo n1");
        program("only-for-root", "true");
        try (ServerSocket socket = new ServerSocket(0)) {
            describe(
                    "command: only-for-root, build: cat x, user: nobody, packages: awk, port: "
                            + socket.getLocalPort(),
                    "");
            RemoteMachine facts = machine("n1", List.of());
            Ssh ssh = new Ssh("n1", "n1", Map.of("PATH", directory + ":" + System.getenv("PATH")));
            RemoteMachine before = new RemoteMachine(ssh, facts.facts(), facts.requirements());
            RemoteSite site = new RemoteSite(desired.platform(), List.of(before));
            assumeTrue(!RemoteMachine.examine(ssh, List.of()).isMember(), "this is a node");

            List<String> found = new Examination(desired, site, false).remaining(before);

            assertThat(found)
                    .filteredOn(each -> each.contains(" lacks "))
                    .singleElement()
                    .asString()
                    .startsWith("n1 lacks the program only-for-root");
            assertThat(found)
                    .anyMatch(each -> each.startsWith("web needs port " + socket.getLocalPort()));
        }
    }

    @Test
    void examine_onThisComputer_comparesTheVersionsOfALanguage() throws Exception {
        assumeTrue(Files.exists(Path.of("/usr/bin/python3")), "no Python");
        program("ssh", "while [ \"$1\" != -- ]; do shift; done; exec sh -c \"$3\"");
        program("id", "[ $1 = -u ] && echo 0 || exec /usr/bin/id \"$@\"");
        program("uname", "echo n1");
        describe(PLAIN + ", requires: [python3 >= 3.9, python3>=3.100]", "");
        Ssh ssh = new Ssh("n1", "n1", Map.of("PATH", directory + ":" + System.getenv("PATH")));

        assertThat(RemoteMachine.examine(ssh, desired.requirements()).lacking())
                .filteredOn(each -> each.language().isPresent())
                .flatMap(each -> each.anyOf())
                .containsExactly("python3>=3.100");
    }

    private void program(String name, String script) throws IOException {
        Executables.make(Files.writeString(directory.resolve(name), "#!/bin/sh\n" + script));
    }
}
