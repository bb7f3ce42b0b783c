package io.aplomb.monitoring.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.monitoring.probe.Probe.InvalidArgumentsException;
import io.aplomb.monitoring.probe.Probe.Result;
import io.aplomb.testkit.NamedTlsServer;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.SlowTest;
import io.aplomb.testkit.SystemTest;
import io.aplomb.testkit.Wire;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests of each probe against a healthy and an unhealthy server. */
final class ProbesTest {

    private static final String HOST = "127.0.0.1";

    private static Result runProbe(String line, String... hosts) throws Exception {
        List<String> arguments = List.of(line.split(" "));
        return Probes.of(arguments.getFirst(), arguments.subList(1, arguments.size()))
                .orElseThrow()
                .check(List.of(hosts));
    }

    /**
     * Runs a monitor against a server with this connection handler. The command line has a
     * placeholder for the port.
     */
    private static Result runProbe(String line, Consumer<Wire> script) throws Exception {
        try (ScriptedServer server = ScriptedServer.running(script)) {
            return runProbe(line.formatted(server.port()), HOST);
        }
    }

    private static void assertGood(Result answer) {
        assertThat(answer.exit()).as(answer.output()).isZero();
    }

    /**
     * Asserts Mon's output format: the failing hosts in alphabetical order on the first line, and
     * the reasons below.
     */
    private static void assertBad(Result answer, String reason) {
        assertThat(answer.exit()).isEqualTo(1);
        assertThat(answer.output()).startsWith(HOST + "\n\n").contains(reason);
    }

    @Test
    void tcp_ofSeveralHosts_namesThoseThatFail() throws Exception {
        try (ScriptedServer server = ScriptedServer.running(wire -> {})) {
            Result answer =
                    runProbe("tcp.monitor -p " + server.port(), "127.0.0.3", HOST, "127.0.0.2");
            assertThat(answer.exit()).isEqualTo(1);
            assertThat(answer.output())
                    .startsWith("127.0.0.2 127.0.0.3\n\n127.0.0.1: port")
                    .contains("127.0.0.2: Connection refused");
        }
    }

    @Test
    void http_checksStatusAndContent() throws Exception {
        assertGood(runProbe("http.monitor -p %d -u /cart -m shop", wire -> page(wire, "200 OK")));
        assertBad(
                runProbe("http.monitor -p %d -m basket", wire -> page(wire, "200 OK")),
                "'basket' not found in the response");
        assertBad(
                runProbe("http.monitor -p %d", wire -> page(wire, "503 Away")),
                "HTTP/1.0 503 Away");
    }

    private static void page(Wire wire, String status) {
        wire.readMessage();
        wire.send("HTTP/1.0 %s\r\n\r\nthe shop\n".formatted(status));
        wire.close();
    }

    @Test
    void smtp_mustSayThatItIsReady() throws Exception {
        assertGood(
                runProbe(
                        "smtp.monitor -p %d",
                        wire -> wire.send("220-mail\r\n220 ready\r\n").readToEnd()));
        assertBad(
                runProbe("smtp.monitor -p %d", wire -> wire.send("421 too busy\r\n")),
                "421 too busy");
    }

    @Test
    void mysql_refusingConnections_fails() throws Exception {
        assertGood(
                runProbe(
                        "mysql.monitor --port %d",
                        wire -> wire.send(packet("\n8.0.36\0rest")).readToEnd()));
        byte[] refusal = packet("?\20\4Too many connections");
        refusal[4] = (byte) 0xff;
        assertBad(
                runProbe("mysql.monitor --port %d", wire -> wire.send(refusal).readToEnd()),
                "Too many connections");
    }

    private static byte[] packet(String content) {
        return ((char) content.length() + "\0\0\0" + content).getBytes(StandardCharsets.ISO_8859_1);
    }

    @Test
    void postgresql_startingUp_fails_butUnknownUserSucceeds() throws Exception {
        assertGood(
                runProbe(
                        "postgresql.monitor --port %d",
                        wire -> wire.send("R\0\0\0\10\0\0\0\0").readToEnd()));
        assertGood(
                runProbe(
                        "postgresql.monitor --port %d",
                        wire -> wire.send(error("C28000\0Mno such role\0\0")).readToEnd()));
        assertBad(
                runProbe(
                        "postgresql.monitor --port %d",
                        wire ->
                                wire.send(error("C57P03\0Mthe database system is starting up\0\0"))
                                        .readToEnd()),
                "the database system is starting up");
    }

    private static String error(String fields) {
        return "E\0\0\0" + (char) (fields.length() + 4) + fields;
    }

    @Test
    void ldap_acceptingBind_succeeds() throws Exception {
        byte[] bound = {0x30, 0x0c, 2, 1, 1, 0x61, 7, 0x0a, 1, 0, 4, 0, 4, 0};
        Consumer<Wire> server =
                wire -> {
                    wire.readBytes(14);
                    wire.send(bound);
                    wire.readToEnd();
                };
        try (ScriptedServer ldap = ScriptedServer.running(server)) {
            assertGood(runProbe("ldap.monitor --port " + ldap.port(), HOST));
        }
        assertBad(runProbe("ldap.monitor --port " + Ports.free(), HOST), "refused");
    }

    @Test
    void nameServer_withoutTheName_fails() throws Exception {
        try (DatagramSocket server =
                new DatagramSocket(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            Thread.ofVirtual().start(() -> answerNames(server));
            String line = "dns-query.monitor -t 5 -p %d -n ".formatted(server.getLocalPort());
            assertGood(runProbe(line + "shop.example", HOST));
            assertBad(runProbe(line + "none.example", HOST), "no such name (none.example)");
        }
    }

    /** The servers are 127.0.0.1, the master, and 127.0.0.2, which has an older zone. */
    @Test
    void nameServer_withAnOldZone_fails() throws Exception {
        try (DatagramSocket master = new DatagramSocket(new InetSocketAddress(HOST, 0));
                DatagramSocket other =
                        new DatagramSocket(
                                new InetSocketAddress("127.0.0.2", master.getLocalPort()))) {
            Thread.ofVirtual().start(() -> answerZones(master, 7));
            Thread.ofVirtual().start(() -> answerZones(other, 5));
            String line =
                    "dns.monitor -zone shop.example -master %s -port %d"
                            .formatted(HOST, master.getLocalPort());
            assertGood(runProbe(line, HOST));
            assertGood(runProbe(line + " -serial_threshold 2", "127.0.0.2"));
            assertThat(runProbe(line, HOST, "127.0.0.2").output())
                    .startsWith("127.0.0.2\n\n127.0.0.1: shop.example\n")
                    .contains("127.0.0.2: shop.example: serial is 5, the master has 7");
        }
    }

    /**
     * Serves an SOA record: a compressed name, the type, two more compressed names and the serial
     * number.
     */
    private static void answerZones(DatagramSocket server, int serial) {
        byte[] zone = {
            (byte) 0xc0, 12, 0, 6, 0, 1, 0, 0, 0, 9, 0, 26, (byte) 0xc0, 12, 1, 'a', (byte) 0xc0, 12
        };
        answer(
                server,
                question -> {
                    ByteBuffer answer = ByteBuffer.allocate(question.length + zone.length + 20);
                    answer.put(question).put(zone).putInt(serial);
                    return answer.put(2, (byte) 0x84).put(3, (byte) 0).put(7, (byte) 1).array();
                });
    }

    /** Echoes each query with a response header that has either one answer or error 3. */
    private static void answerNames(DatagramSocket server) {
        answer(
                server,
                question -> {
                    boolean known = question[13] == 's';
                    question[2] = (byte) 0x81;
                    question[3] = (byte) (known ? 0x80 : 0x83);
                    question[7] = (byte) (known ? 1 : 0);
                    return question;
                });
    }

    private static void answer(DatagramSocket server, UnaryOperator<byte[]> answers) {
        try {
            while (true) {
                DatagramPacket packet = new DatagramPacket(new byte[512], 512);
                server.receive(packet);
                packet.setData(answers.apply(Arrays.copyOf(packet.getData(), packet.getLength())));
                server.send(packet);
            }
        } catch (IOException closed) {
            return;
        }
    }

    @Test
    @SystemTest
    void certificate_expiringSoon_fails(@TempDir Path directory) throws Exception {
        String openssl = RequiredTool.path("openssl").toString();
        Process made =
                openssl(
                        directory,
                        openssl
                                + " req -x509 -newkey rsa:2048 -nodes -keyout key.pem -out cert.pem"
                                + " -days 9 -subj /CN=shop -addext subjectAltName=IP:127.0.0.1");
        String output = new String(made.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(made.waitFor()).as(output).isZero();
        int port = Ports.free();
        Process server =
                openssl(
                        directory,
                        openssl
                                + " s_server -www -cert cert.pem -key key.pem -accept 127.0.0.1:"
                                + port);
        try (BufferedReader out = server.inputReader()) {
            assertThat(out.lines().anyMatch("ACCEPT"::equals)).isTrue();
            String line = "sslcert.monitor -p %d -d ".formatted(port);
            assertGood(runProbe(line + "3", HOST));
            assertBad(runProbe(line + "30", HOST), "certificate expires at ");
        } finally {
            server.destroy();
        }
    }

    @SlowTest
    @ParameterizedTest
    @CsvSource({"dns:localhost, 0", "dns:other.test, 1", "email:localhost, 1"})
    void certificate_matchesByItsHostNamesOnly(
            String alternativeName, int exit, @TempDir Path files) throws Exception {
        try (NamedTlsServer server =
                new NamedTlsServer(files, alternativeName, NamedTlsServer.HTTP_OK)) {
            assertThat(runProbe("sslcert.monitor -d 1 -p " + server.port(), "localhost").exit())
                    .isEqualTo(exit);
        }
    }

    private static Process openssl(Path directory, String line) throws IOException {
        return new ProcessBuilder(line.split(" "))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
    }

    @Test
    void machine_belowItsLimits_succeeds() throws Exception {
        assertGood(runProbe("memory.monitor 100"));
        assertThat(runProbe("memory.monitor 0").exit()).isEqualTo(1);
        assertGood(runProbe("ps.monitor nobody-is-called-so:0-0"));
        assertThat(runProbe("ps.monitor nobody-is-called-so:1-").output())
                .startsWith("nobody-is-called-so:0\n");
        assertGood(runProbe("freespace.monitor /proc:0"));
        assertThat(runProbe("freespace.monitor /nowhere:10%").output())
                .startsWith("/nowhere is not a mount point");
    }

    @Test
    void unknownArguments_areRejectedBeforeRunning() {
        assertThatThrownBy(() -> runProbe("tcp.monitor -x 3"))
                .isInstanceOf(InvalidArgumentsException.class)
                .hasMessage("unknown option -x; valid options are -p -t");
        assertThatThrownBy(() -> runProbe("tcp.monitor -p 70000"))
                .hasMessage("70000 is not a valid port");
    }
}
