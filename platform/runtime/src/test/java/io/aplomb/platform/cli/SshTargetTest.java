package io.aplomb.platform.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.host.process.SystemPrograms;
import io.aplomb.host.rpc.Json;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.maintenance.Maintenance;
import io.aplomb.platform.node.MaintenanceClient;
import io.aplomb.platform.release.Archive;
import io.aplomb.platform.remote.Ssh;
import io.aplomb.testkit.Executables;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the commands of a computer that is not a node, with scripts in place of {@code ssh}. {@code
 * tests/soak/from-laptop} uses the real one.
 */
class SshTargetTest {
    private static final String FILE =
            """
            name: shop
            machines: {n1: 192.0.2.11, n2: 192.0.2.12}
            entry: {address: 203.0.113.7, move: ./move, tls: none}
            alerts: none
            applications:
              web: {on: [n1, n2], files: ../web, command: python3 server.py}
            """;

    /**
     * The configuration knows n1. A machine answers with the file of its name, and records the
     * commands of Aplomb and the files that it gets. Each file that is fetched has three bytes.
     */
    private static final String SSH =
            """
            cd "${0%/*}"
            if [ "$1" = -G ]; then [ "$2" = n1 ] && echo hostname n1.example || echo "hostname $2"; exit; fi
            while [ "$1" != -- ]; do shift; done
            [ -e "$2" ] || { echo "no route to $2" >&2; exit 255; }
            case $3 in *'uname -n'*) cat "$2" ;; *apt-cache*) echo candidate python3 3.11 ;;
              *' aplomb maintain --call '*) cat "known-$2" 2>/dev/null || echo '{"value":null}' ;;
              *mktemp*) echo /var/tmp/aplomb-bundle.1 ;;
              */last-bundle) cat >copy-bundle ;; *'cat >'*) cat >"copy-${3##*/}" ;; *base64*) printf 'Welcome\\n\\nAP8K' ;;
              *' rm -rf '*) touch removed ;; *' aplomb host auth'* | *' aplomb cluster token'*) cat >/dev/null ;;
              */etc/aplomb/admitted*) echo "$2 ${3##* sh }" >>admitted ;;
              *) echo "$2 aplomb ${3##* aplomb }" >>calls; exit "$(cat code 2>/dev/null || echo 0)" ;; esac
            """;

    private static final String RUNNING =
            "has aplomb\nhas /var/lib/aplomb/cluster/admin.sock\nhas apt-get\nhas useradd\n";

    private static final String MEMBER = "has /var/lib/aplomb/cluster/membership\n";

    private static final String COPIES = "/var/tmp/aplomb-bundle.1";

    @TempDir private Path directory;
    private Path file;
    private final List<String> progress = new ArrayList<>();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @BeforeEach
    void writeFiles() throws IOException {
        file = Files.createDirectory(directory.resolve("project")).resolve("platform.yaml");
        Files.writeString(file, FILE);
        program("project/move", "true");
        Files.createDirectories(directory.resolve("web/static"));
        program("web/server.py", "true");
        Files.createSymbolicLink(
                directory.resolve("web/static/link"),
                directory.toRealPath().resolve("web/server.py"));
        program("ssh", SSH);
    }

    private void program(String name, String script) throws IOException {
        Executables.make(Files.writeString(directory.resolve(name), "#!/bin/sh\n" + script));
    }

    private Map<String, String> environment() {
        return Map.of(
                "APLOMB_NODE",
                "laptop",
                "APLOMB_STATE",
                directory.resolve("state").toString(),
                "PATH",
                directory + ":" + System.getenv("PATH"));
    }

    private int run(String command, String... arguments) {
        output.reset();
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        List<String> line = new ArrayList<>(List.of(arguments));
        line.addFirst(command);
        try {
            return new SshTarget(environment(), out, out).run(Invocation.of(line));
        } catch (IOException | InterruptedException failed) {
            out.println(failed.getMessage());
            return 1;
        }
    }

    private String printed() {
        return output.toString(StandardCharsets.UTF_8);
    }

    @Test
    void arguments_passBothShellsUnchanged_withSudoForAnotherAccount() throws Exception {
        program("ssh", "while [ \"$1\" != -- ]; do shift; done; exec sh -c \"$3\"");
        program("id", "echo 1000");
        program("sudo", "shift 2; \"$@\"; printf sudo");
        List<String> arguments = List.of("a b", "", "it's", "$(id)", "`id`;\n*", "\\\"", "-n");
        List<String> command = new ArrayList<>(List.of("printf", "[%s]"));
        command.addAll(arguments);

        assertThat(new Ssh("n1", "n1", environment()).output(command, Ssh.Input.NONE))
                .isEqualTo("[" + String.join("][", arguments) + "]sudo");
    }

    @Test
    void dump_arrivesUnchanged_andOnlyIfItIsComplete() throws IOException {
        Files.writeString(directory.resolve("n1"), "name n1\n" + RUNNING);
        program(
                "ssh",
                SSH.replace(
                        "case $3 in",
                        "case $3 in *' db dump '*) echo Welcome; exec sh -c \"$3\" ;;"));
        program("id", "echo 0");
        program("aplomb", "printf '%s\\0\\033\\r' \"$*\"; test ! -e broken");
        Path dump = directory.resolve("project/shop.sql.gz");
        String[] line = {"dump", dump.toString(), "--database", "shop", "--file=" + file};

        assertThat(run("db", line)).as(printed()).isZero();
        try (InputStream contents = new GZIPInputStream(Files.newInputStream(dump))) {
            assertThat(contents).hasContent("db dump - --database shop\0\033\r");
        }
        assertThat(Files.getPosixFilePermissions(dump))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(run("db", line)).isOne();
        assertThat(printed()).contains("exists; remove it");

        Files.delete(dump);
        Files.createFile(directory.resolve("broken"));
        assertThat(run("db", line)).isOne();
        assertThat(directory.resolve("project")).isDirectoryNotContaining("glob:**/shop*");
    }

    @Test
    void import_sendsAFile_butNoPassword() throws IOException {
        Files.writeString(directory.resolve("n1"), "name n1\n" + RUNNING);
        Path dump = Files.writeString(directory.resolve("shop.sql"), "SELECT 1;");

        assertThat(run("db", "import", "postgres://u:pw@old/shop", "--file=" + file)).isOne();
        assertThat(run("db", "import", "--confirm", "shop", dump.toString(), "--file=" + file))
                .as(printed())
                .isZero();

        assertThat(directory.resolve("copy-4-shop.sql")).hasContent("SELECT 1;");
        assertThat(directory.resolve("calls"))
                .hasContent("n1 aplomb db import --confirm shop " + COPIES + "/4-shop.sql");
        assertThat(directory.resolve("removed")).exists();
    }

    @Test
    void console_printsTheLinkOfTheMachine_withALocalPort() throws IOException {
        Files.writeString(directory.resolve("n1"), "name n1\n" + RUNNING + MEMBER);
        program(
                "ssh",
                SSH.replace(
                        "case $3 in",
                        "case $3 in *' console --stdio') printf 'Welcome\\0\\0\\6viewer\\0\\2#x' ;;"));

        assertThat(run("console", "--file=" + file)).as(printed()).isOne();
        assertThat(printed())
                .containsPattern("as viewer, .* http://127.0.0.1:[1-9]\\d+/#x")
                .contains("The console of n1 has ended");
        assertThat(run("console", "token", "list", "--file=" + file)).isZero();
        assertThat(directory.resolve("calls")).hasContent("n1 aplomb console token list");
        assertThat(run("console", "--listen", "0.0.0.0:8404", "--file=" + file)).isOne();
        assertThat(printed()).contains("needs 127.0.0.1:PORT");
    }

    @Test
    void keyOfAColleague_sendsTheBareCommand_andCannotPlan() throws IOException {
        program(
                "ssh",
                """
                [ "$1" != -G ] || exit 0
                while [ "$1" != -- ]; do shift; done
                case $3 in 'aplomb '*) echo "$3" >"$0.line" ;; *) exit 77 ;; esac
                """);

        assertThat(run("app", "logs", "--text", "a b", "--file=" + file)).as(printed()).isZero();
        assertThat(directory.resolve("ssh.line")).hasContent("aplomb app logs --text 'a b'");
        assertThat(run("plan", file.toString())).isOne();
        assertThat(printed()).contains("needs an administrator");
    }

    @Test
    void bundle_compilesLikeTheOriginal() throws IOException {
        Source original = Source.read(file.toString());
        try (OutputStream out = Files.newOutputStream(directory.resolve("bundle"))) {
            original.writeBundle(out);
        }
        Desired expected = original.compile(original.contents().main());
        Files.delete(directory.resolve("web/server.py"));

        Source copy = Source.readBundle(directory.resolve("bundle"));

        assertThat(copy.compile(copy.contents().main())).isEqualTo(expected);
    }

    @Test
    void fileThatExtendsAnother_isCompleteInABundleAndInARevision() throws IOException {
        Path staging = file.resolveSibling("staging.yaml");
        Files.writeString(
                staging,
                "extends: platform.yaml\nname: staging\nmachines: {s1: 192.0.2.21}\nentry: {external: true}\n");
        Source original = Source.read(staging.toString());
        try (OutputStream out = Files.newOutputStream(directory.resolve("bundle"))) {
            original.writeBundle(out);
        }
        Desired expected = original.compile(original.contents().main());
        Files.delete(file);

        Source copy = Source.readBundle(directory.resolve("bundle"));

        assertThat(copy.compile(copy.contents().main())).isEqualTo(expected);
        assertThat(copy.revision(expected, "me", false).compile("s1")).contains(expected);
    }

    @Test
    void commands_withoutAnyMachine_giveEachReason() {
        for (String command : List.of("plan", "apply", "drill")) {
            assertThat(run(command, file.toString())).isOne();
            assertThat(printed()).contains("no route to n1", "no route to 192.0.2.12", "--offline");
        }
    }

    @Test
    void plan_onEmptyMachines_namesAnUntestedSystem() throws IOException {
        Files.writeString(
                directory.resolve("n1"), "name n1\nID=debian\nVERSION_ID=\"12\"\n" + RUNNING);
        Files.writeString(
                directory.resolve("192.0.2.12"),
                "name n2\nID=ubuntu\nVERSION_ID=\"24.04\"\n" + RUNNING);

        assertThat(run("plan", file.toString())).as(printed()).isZero();
        assertThat(printed()).contains("Warning: n2 has ubuntu 24.04").doesNotContain("n1 has");
    }

    @Test
    void plan_passesTheMachinesThatLackPackagesToTheNode() throws IOException {
        Files.writeString(directory.resolve("n1"), "name n1\nhas python3\n" + RUNNING);
        Files.writeString(directory.resolve("192.0.2.12"), "name n2\n" + RUNNING);

        assertThat(run("plan", file.toString())).as(printed()).isZero();
        assertThat(directory.resolve("calls"))
                .content()
                .contains("--installing=n2")
                .doesNotContain("=n1");
    }

    @Test
    void rebuild_sendsTheKeyAndThePlatformFile() throws IOException {
        Files.writeString(directory.resolve("n1"), "name n1\nhas python3\n" + RUNNING);
        Files.writeString(directory.resolve("192.0.2.12"), "name n2\nhas python3\n" + RUNNING);
        Path key = Files.writeString(directory.resolve("key"), "a secret");

        assertThat(run("rebuild", "--key", key.toString(), "--file=" + file))
                .as(printed())
                .isZero();

        assertThat(directory.resolve("copy-2-key")).hasContent("a secret");
        assertThat(Files.readAllLines(directory.resolve("admitted")))
                .hasSize(2)
                .allMatch(line -> line.contains("192.0.2.11") && line.contains("192.0.2.12"));
        assertThat(directory.resolve("calls"))
                .hasContent(
                        "n1 aplomb rebuild --key %1$s/2-key --bundle=%1$s/bundle"
                                .formatted(COPIES));
        assertThat(directory.resolve("removed")).exists();
    }

    @Test
    void otherCommands_passTheirArguments_andReturnTheExitCode() throws IOException {
        Files.writeString(directory.resolve("192.0.2.12"), "name n2\n" + RUNNING);
        Files.writeString(directory.resolve("code"), "7");

        assertThat(run("db", "status", "--file", file.toString(), "--json")).isEqualTo(7);

        assertThat(printed()).isEqualTo("Running on n2 of shop, through ssh.\n");
        assertThat(directory.resolve("calls")).hasContent("192.0.2.12 aplomb db status --json");
    }

    @Test
    void report_arrivesAsAPrivateFile_andReplacesNone() throws IOException {
        Files.writeString(directory.resolve("n1"), "name n1\n" + RUNNING);
        Path archive = directory.resolve("r.zip");

        assertThat(run("report", archive.toString(), "--file=" + file)).as(printed()).isZero();
        assertThat(run("report", archive.toString(), "--file=" + file)).isOne();

        assertThat(archive).hasBinaryContent(new byte[] {0, -1, '\n'});
        assertThat(Files.getPosixFilePermissions(archive))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(directory.resolve("calls"))
                .hasContent("n1 aplomb report " + COPIES + "/1-r.zip");
    }

    @Test
    void apply_withoutHttpsAndAlerts_contactsNoMachine() throws IOException {
        Files.writeString(file, FILE.replace(", tls: none}\nalerts: none", "}"));

        assertThat(run("apply", file.toString(), "--confirm=install")).isOne();
        assertThat(printed()).contains("tls: none", "alerts: none").doesNotContain("Examining");
        run("plan", file.toString());
        assertThat(printed()).contains("Warning: platform.yaml says nothing", "Examining");
    }

    @Test
    void apply_withAnUnknownOption_contactsNoMachine() {
        assertThat(run("apply", "--file=" + file, "--confirm=install", "--dry-run")).isOne();

        assertThat(printed()).contains("--dry-run").doesNotContain("Examining");
    }

    @Test
    void apply_withoutConsentOrOnAnotherMachine_changesNothing() throws IOException {
        Files.writeString(directory.resolve("n1"), "name n1\nhas python3\n" + RUNNING);
        Files.writeString(directory.resolve("192.0.2.12"), "name n2\n" + RUNNING);
        assertThat(run("apply", file.toString())).isOne();
        assertThat(printed())
                .contains("install python3 on n2", "add: --confirm install")
                .doesNotContain("on n1");

        Files.writeString(directory.resolve("192.0.2.12"), "name mail\n" + RUNNING);
        assertThat(run("apply", file.toString(), "--confirm", "install")).isOne();
        assertThat(printed()).contains("the machine at 192.0.2.12 is named 'mail'");
        assertThat(directory.resolve("calls")).doesNotExist();
    }

    @Test
    void planAndApply_withObstacles_nameAllOfThem_andInstallNothing() throws IOException {
        Files.writeString(file, FILE.replace("python3 server.py", "npm start, build: python3 a"));
        Files.writeString(directory.resolve("n1"), "name n1\nhas apt-get\n");
        Files.writeString(
                directory.resolve("192.0.2.12"),
                "name n2\nhas npm\nLISTEN 0 511 *:80 *:* users:((\"apache2\",pid=7))\n" + RUNNING);
        String[] obstacles = {"n1 lacks the program npm", "port 80 on n2, where apache2 listens"};

        assertThat(run("plan", file.toString())).isOne();
        assertThat(printed()).contains(obstacles);
        assertThat(run("apply", file.toString(), "--confirm", "install")).isOne();
        assertThat(printed()).contains(obstacles).contains("nothing was installed");

        assertThat(directory.resolve("calls")).doesNotExist();
        assertThat(directory.resolve("admitted")).doesNotExist();
    }

    @Test
    void upgrade_withAnUnreachableMachine_changesNone() throws IOException {
        Files.writeString(directory.resolve("n1"), "name n1\n" + MEMBER + RUNNING);

        assertThat(run("machine", "upgrade", "--file=" + file, "--confirm=install")).isOne();

        assertThat(printed()).contains("no route to 192.0.2.12");
        assertThat(directory.resolve("calls")).doesNotExist();
    }

    @Test
    void replaceAndMaintain_runOnAMember_withTheirOperands() throws IOException {
        Files.writeString(
                directory.resolve("192.0.2.12"), "name n2\nhas python3\n" + MEMBER + RUNNING);

        assertThat(run("machine", "replace", "--file=" + file, "n1")).as(printed()).isZero();
        assertThat(run("maintain", "--reboot", "--file=" + file, "--", "apt-get", "-y", "upgrade"))
                .as(printed())
                .isZero();

        String bundle = "--bundle=" + COPIES + "/bundle";
        assertThat(directory.resolve("calls"))
                .content()
                .startsWith("192.0.2.12 ")
                .contains(
                        " aplomb machine replace n1 %s\n".formatted(bundle),
                        " aplomb maintain --reboot %s -- apt-get -y upgrade\n".formatted(bundle));
    }

    @Test
    void maintain_whoseNodeIsLost_isFollowedOnAnother_onlyIfItHasBegun() throws IOException {
        Files.writeString(directory.resolve("n1"), "name n1\n" + MEMBER + RUNNING);
        Files.writeString(directory.resolve("192.0.2.12"), "name n2\n" + MEMBER + RUNNING);
        program("ssh", SSH.replace("case $3 in", "case $3 in *--reboot*) exit 255 ;;"));

        assertThat(run("maintain", "--reboot", "--file=" + file)).as(printed()).isEqualTo(255);
        assertThat(directory.resolve("calls")).doesNotExist();

        Maintenance begun =
                Maintenance.of(
                        1,
                        new Maintenance.Order(
                                List.of("true"), true, List.of("n2", "n1"), List.of(), List.of()));
        Files.writeString(
                directory.resolve("known-192.0.2.12"),
                Json.write(new MaintenanceClient.Known(Optional.of(begun))));
        assertThat(run("maintain", "--reboot", "--file=" + file)).as(printed()).isZero();
        assertThat(directory.resolve("calls")).hasContent("192.0.2.12 aplomb maintain");
    }

    @Test
    void apply_afterAnInterruptedInstallation_installsAPackageWhoseProgramExists()
            throws IOException {
        String interrupted = "has python3\nhas /var/lib/aplomb-installing\n" + RUNNING;
        Files.writeString(directory.resolve("n1"), "name n1\n" + interrupted);
        Files.writeString(
                directory.resolve("192.0.2.12"),
                "name n2\nhas /var/lib/aplomb-installing/python3\n" + interrupted);

        assertThat(run("apply", file.toString())).isOne();

        assertThat(printed())
                .contains("finish the installation of packages on n1", "install python3 on n2");
    }

    @Test
    void apply_examinesAtOnce_andThenInTurnWhereSshMayAsk() throws IOException {
        String known = "has python3\n" + MEMBER + RUNNING;
        Files.writeString(directory.resolve("n1"), "name n1\n" + known);
        Files.writeString(directory.resolve("192.0.2.12"), "name n2\n" + known);
        // Each attempt without questions waits for the other, and n1 needs a password.
        String together =
                """
                case $* in *BatchMode=yes*) echo >>silent
                  for i in $(seq 3000); do [ $(wc -l <silent) = 2 ] && break; sleep 0.1; done
                  case $* in *'-- n1 '*) exit 255 ;; esac ;;
                *'uname -n'*) printf %s "$*" | grep -o -e '-- [n1][^ ]*' >>asked ;; esac
                while\
                """;
        program("ssh", SSH.replace("while", together));

        assertThat(run("apply", file.toString())).as(printed()).isZero();
        assertThat(printed()).doesNotContain("Warning: ssh");
        assertThat(directory.resolve("asked")).hasContent("-- n1");

        program(
                "ssh",
                SSH.replace("while", together)
                        .replace("= -G ]; then", "= -G ]; then echo proxyjump j;"));
        assertThat(run("apply", file.toString())).as(printed()).isZero();
        assertThat(directory.resolve("silent")).hasSize(2);
        assertThat(directory.resolve("asked")).hasContent("-- n1\n-- n1\n-- 192.0.2.12");
    }

    @Test
    void app_usesTheNextMachine_andSendsThePage() throws IOException {
        Files.writeString(directory.resolve("192.0.2.12"), "name n2\n" + RUNNING);
        Path page = Files.writeString(directory.resolve("page"), "<p>Soon");

        assertThat(run("app", "maintenance", "web", "on", "--file=" + file, "--content=" + page))
                .as(printed())
                .isZero();

        assertThat(directory.resolve("calls"))
                .content()
                .startsWith("192.0.2.12 ")
                .endsWith(" aplomb app maintenance web on --content=" + COPIES + "/4-page\n");
        assertThat(directory.resolve("copy-4-page")).hasContent("<p>Soon");
    }

    @Test
    void largeBundle_isSentAsItsChanges_orWholeIfTheBaseIsDamaged() throws Exception {
        program("ssh", "while [ \"$1\" != -- ]; do shift; done; tee \"$0.input\" | sh -c \"$3\"");
        program("id", "echo 0");
        byte[] bundle = new byte[3 << 20];
        new Random(1).nextBytes(bundle);
        assertThat(sentBytes(bundle)).isGreaterThan(bundle.length);

        bundle[1 << 20]++;
        assertThat(sentBytes(bundle)).isLessThan(300_000);

        Files.write(directory.resolve("cache/base"), new byte[bundle.length]);
        assertThat(sentBytes(bundle)).isGreaterThan(bundle.length);
        assertThat(sentBytes(bundle)).isLessThan(3_000);

        assertThat(sentBytes(new byte[10])).isLessThan(3_000);
        assertThat(directory.resolve("cache")).doesNotExist();

        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
        assertThat(sentBytes(bundle)).isGreaterThan(bundle.length);
        assertThat(directory.resolve("cache")).doesNotExist();
    }

    @Test
    void largeBundle_whoseConnectionIsLost_resumes_unlessWhatHasArrivedIsDamaged()
            throws Exception {
        String start = "while [ \"$1\" != -- ]; do shift; done; ";
        program("id", "echo 0");
        byte[] bundle = new byte[8 << 20];
        for (boolean damaged : List.of(false, true)) {
            new Random(damaged ? 1 : 2).nextBytes(bundle);
            program(
                    "ssh",
                    start
                            + "case $3 in *assemble) head -c 3000000 | sh -c \"$3\"; exit 255; esac; sh -c \"$3\"");
            for (int attempt = 0; attempt < 2; attempt++) {
                assertThatThrownBy(() -> sentBytes(bundle)).hasMessageContaining("255");
            }
            if (damaged) {
                Files.write(directory.resolve("cache/partial"), new byte[10]);
            }
            program("ssh", start + "tee \"$0.input\" | sh -c \"$3\"");

            assertThat(sentBytes(bundle) >> 20).isEqualTo(damaged ? 8 : 3);
            assertThat(directory.resolve("cache").toFile().list())
                    .containsExactlyInAnyOrder("base", "base.blocks");
        }
        assertThat(progress)
                .anyMatch(line -> line.matches("resuming; 4\\.\\d MiB have already arrived"));
    }

    @Test
    void largeBundle_refersToTheFilesOfTheLast_unlessTheyWereEdited() throws Exception {
        program("ssh", "while [ \"$1\" != -- ]; do shift; done; sh -c \"$3\"");
        program("id", "echo 0");
        Files.write(directory.resolve("web/large"), new byte[3 << 20]);
        assertThat(Files.size(useBundle("first"))).isGreaterThan(3 << 20);

        program("web/server.py", "false");
        assertThat(Files.size(useBundle("second"))).isLessThan(1_000);

        SystemPrograms.run("find", directory + "/cache/tree", "-name", "large", "-delete");
        assertThatThrownBy(() -> useBundle("third")).hasMessageContaining("repeat the command");
        assertThat(Files.size(useBundle("fourth"))).isGreaterThan(3 << 20);
    }

    /** Sends the files, compares what arrives, and returns the bundle. */
    private Path useBundle(String name) throws Exception {
        Path copy = directory.resolve(name);
        Source source = Source.read(file.toString());
        assertThat(transfer().send(source.bundle(), copy.toString())).isTrue();
        Source received = BundleTransfer.read(copy, directory + "/cache");
        assertThat(received.bundle().manifest())
                .isEqualTo(source.bundle().manifest())
                .isEqualTo(
                        Source.readUnpacked(received.file().resolve("../..").normalize())
                                .bundle()
                                .manifest());
        transfer().keep(copy.toString());
        return copy;
    }

    private BundleTransfer transfer() {
        return new BundleTransfer(
                new Ssh("n1", "n1", environment()), directory + "/cache", progress::add);
    }

    private long sentBytes(byte[] contents) throws Exception {
        Files.write(directory.resolve("web/large"), contents);
        Archive bundle = Source.read(file.toString()).bundle();
        ByteArrayOutputStream expected = new ByteArrayOutputStream();
        bundle.whole().writeTo(expected);
        Path copy = directory.resolve("bundle");
        boolean _ = transfer().send(bundle, copy.toString());
        assertThat(Arrays.mismatch(Files.readAllBytes(copy), expected.toByteArray())).isEqualTo(-1);
        Files.delete(copy);
        return Files.size(directory.resolve("ssh.input"));
    }
}
