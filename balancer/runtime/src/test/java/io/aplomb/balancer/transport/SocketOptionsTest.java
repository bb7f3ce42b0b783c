package io.aplomb.balancer.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.balancer.engine.RunningProxy;
import io.aplomb.balancer.model.KernelTuning;
import io.aplomb.linux.Affinity;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.Wire;
import io.netty.channel.ChannelException;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests configured socket options by reading them back from the kernel or observing them at the
 * peer.
 */
class SocketOptionsTest {

    private static final int SOL_SOCKET = 1;
    private static final int SO_PROTOCOL = 38;
    private static final int IPPROTO_TCP = 6;
    private static final String GET = "GET / HTTP/1.1\r\nhost: a\r\n\r\n";
    private static final String ANSWER = "HTTP/1.1 204 No Content\r\n\r\n";

    private final ScriptedServer origin = ScriptedServer.listening();

    @AfterEach
    void closeOrigin() {
        origin.close();
    }

    /** Builds a configuration from semicolon-separated lines. */
    private String config(String global, String bind, String server, String section) {
        return "global;%s;listen f;bind 127.0.0.1:1 %s;server s 127.0.0.1:%d %s;%s;"
                .formatted(global, bind, origin.port(), server, section)
                .replace(';', '\n');
    }

    /**
     * Returns this process's sockets with these endpoints. Listening sockets have no remote one.
     */
    private static List<Socket> sockets(SocketAddress local, @Nullable SocketAddress remote)
            throws IOException {
        List<Socket> found = new ArrayList<>();
        try (var open = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
            for (Path path : open) {
                try {
                    Socket each = new Socket(Integer.parseInt(path.getFileName().toString()));
                    if (each.getIntOpt(SOL_SOCKET, SO_PROTOCOL) == IPPROTO_TCP
                            && local.equals(each.localAddress())
                            && Objects.equals(remote, each.remoteAddress())) {
                        found.add(each);
                    }
                } catch (ChannelException | IOException _) {
                    // Not a socket, or an unrelated one that has closed.
                }
            }
        }
        return found;
    }

    private static Socket otherEnd(Wire wire) throws IOException {
        return sockets(
                        wire.socket().getRemoteSocketAddress(),
                        wire.socket().getLocalSocketAddress())
                .getFirst();
    }

    private static List<Socket> listening(RunningProxy proxy) throws IOException {
        return sockets(proxy.engine().addresses("f").getFirst(), null);
    }

    /** Returns the server's end of a request that has arrived. */
    private Wire acceptRequest(Wire client) {
        client.send(GET);
        Wire server = origin.accept();
        server.readHead();
        return server;
    }

    /**
     * Returns TCP_KEEPIDLE, TCP_KEEPINTVL, TCP_KEEPCNT, TCP_USER_TIMEOUT and the buffer sizes,
     * which Linux doubles.
     */
    private static List<Integer> optionValues(Socket socket) throws IOException {
        return List.of(
                socket.getIntOpt(IPPROTO_TCP, 4),
                socket.getIntOpt(IPPROTO_TCP, 5),
                socket.getIntOpt(IPPROTO_TCP, 6),
                socket.getIntOpt(IPPROTO_TCP, 18),
                socket.getReceiveBufferSize() / 2,
                socket.getSendBufferSize() / 2);
    }

    @Test
    void connections_ofBothSides_haveTheirOwnOptionValues() throws IOException {
        String global =
                "tune.rcvbuf.client 11000;tune.sndbuf.client 12000;"
                        + "tune.rcvbuf.server 21000;tune.sndbuf.server 22000";
        String section =
                "option tcpka;clitcpka-idle 1m;clitcpka-intvl 11;clitcpka-cnt 3;"
                        + "srvtcpka-idle 2m;srvtcpka-intvl 21;srvtcpka-cnt 4";
        try (RunningProxy proxy =
                        RunningProxy.start(config(global, "tcp-ut 31s", "tcp-ut 32s", section));
                Wire client = proxy.connect("f")) {
            assertThat(optionValues(otherEnd(acceptRequest(client))))
                    .containsExactly(120, 21, 4, 32_000, 21_000, 22_000);
            assertThat(optionValues(otherEnd(client)))
                    .containsExactly(60, 11, 3, 31_000, 11_000, 12_000);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "option clitcpka, true, false, -1",
        "option srvtcpka, false, true, -1",
        "option nolinger, false, false, 0"
    })
    void option_ofASection_reachesItsSides(
            String option, boolean probesClient, boolean probesServer, int lingerS)
            throws IOException {
        try (RunningProxy proxy = RunningProxy.start(config("", "", "", option));
                Wire client = proxy.connect("f")) {
            Socket toServer = otherEnd(acceptRequest(client));
            assertThat(toServer.isKeepAlive()).isEqualTo(probesServer);
            assertThat(otherEnd(client).isKeepAlive()).isEqualTo(probesClient);
            assertThat(List.of(toServer.getSoLinger(), otherEnd(client).getSoLinger()))
                    .containsOnly(lingerS);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "TCP_MAXSEG, 2, mss 1200, '', 1200",
        "TCP_DEFER_ACCEPT, 9, defer-accept, '', 1",
        "TCP_FASTOPEN, 23, tfo, backlog 77, 77",
        "TCP_QUICKACK, 12, '', '', 0",
        "TCP_QUICKACK, 12, '', no option tcp-smart-accept, 1",
        "TCP_QUICKACK, 12, '', mode tcp, 1",
        "TCP_QUICKACK, 12, '', mode tcp;option tcp-smart-accept, 0"
    })
    void listener_option_isSet(String name, int number, String bind, String section, int value)
            throws IOException {
        try (RunningProxy proxy = RunningProxy.start(config("noreuseport", bind, "", section));
                Wire client = proxy.connect("f")) {
            acceptRequest(client);
            assertThat(listening(proxy)).hasSize(1);
            Socket listener = listening(proxy).getFirst();
            assertThat(listener.isReusePort()).isFalse();
            assertThat(listener.getIntOpt(IPPROTO_TCP, number)).as(name).isEqualTo(value);
        }
    }

    @ParameterizedTest
    @CsvSource({"interface absent0, No such device", "namespace aplomb-absent, aplomb-absent"})
    void listener_optionRefused_isABindFailure(String bind, String tokens) {
        assertThatThrownBy(() -> RunningProxy.start(config("", bind, "", "")))
                .cause()
                .isInstanceOf(BindFailure.class)
                .hasMessageContaining(tokens);
    }

    @Test
    void server_interfaceAndFastOpen_areSet() throws IOException {
        try (RunningProxy proxy =
                        RunningProxy.start(
                                config("", "mss -20", "source 127.0.0.7 interface lo tfo", ""));
                Wire client = proxy.connect("f")) {
            Wire server = acceptRequest(client);
            assertThat(server.socket().getInetAddress().getHostAddress()).isEqualTo("127.0.0.7");
            assertThat(otherEnd(server).getIntOpt(SOL_SOCKET, 62))
                    .as("SO_BINDTOIFINDEX")
                    .isEqualTo(1);
            assertThat(otherEnd(server).getIntOpt(IPPROTO_TCP, 30))
                    .as("TCP_FASTOPEN_CONNECT")
                    .isEqualTo(Epoll.isTcpFastOpenClientSideAvailable() ? 1 : 0);
            server.send(ANSWER);
            assertThat(client.readHead()).startsWith("HTTP/1.1 204");
        }
    }

    @Test
    void cpuMap_setThenRemoved_pinsThenUnpinsTheLoop() throws Exception {
        Set<Integer> all = Affinity.get();
        int one = Collections.max(all);
        Loops loops = Loops.start(Transport.best(), 2);
        try {
            loops.configure(
                    RunningProxy.load(config("cpu-map 1/even " + one, "", "", ""))
                            .global()
                            .tuning()
                            .kernel(),
                    1);
            assertThat(loops.all().getFirst().executor().submit(Affinity::get).get())
                    .isEqualTo(all);
            assertThat(loops.all().getLast().executor().submit(Affinity::get).get())
                    .containsOnly(one);
            loops.configure(KernelTuning.NONE, 1);
            assertThat(loops.all().getLast().executor().submit(Affinity::get).get()).isEqualTo(all);
        } finally {
            loops.stop();
        }
    }

    @ParameterizedTest
    @CsvSource({"005a0000000000006869, hi, ----", "005b000000000000, '', SC--", "005a, '', SC--"})
    void socks4_reply_decidesTheConnection(String reply, String relayed, String state) {
        try (ScriptedServer socks = ScriptedServer.listening();
                RunningProxy proxy =
                        RunningProxy.start(
                                config(
                                        "",
                                        "",
                                        "socks4 127.0.0.1:" + socks.port(),
                                        "mode tcp;retries 0"));
                Wire client = proxy.connect("f")) {
            Wire asked = socks.accept();
            assertThat(HexFormat.of().formatHex(asked.readBytes(8)))
                    .isEqualTo("0401%04x7f000001", origin.port());
            asked.expect("HAProxy\0").send(HexFormat.of().parseHex(reply)).finishSending();
            assertThat(client.readToEnd()).isEqualTo(relayed);
            client.finishSending();
            assertThat(proxy.nextLog()).contains(state);
        }
    }
}
