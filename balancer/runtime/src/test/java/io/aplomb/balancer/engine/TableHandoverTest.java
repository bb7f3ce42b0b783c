package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardSocketOptions;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

/** Tests that stick tables survive a process upgrade or a reload. */
class TableHandoverTest {

    private static final String ENTRY = "set table t key 192.0.2.7 data.gpc0 5";

    /** As in the program, one thread drains while another waits. Their order varies. */
    @RepeatedTest(30)
    void drainedProcess_handsItsTablesToItsSuccessor() throws Exception {
        String config = localPeer(Ports.free());
        try (ServerUnderTest old = ServerUnderTest.start(config);
                ServerUnderTest next = ServerUnderTest.start(config)) {
            old.server().command(ENTRY);
            Thread.ofPlatform().start(old.server()::drain);
            old.server().awaitEnd();
            assertThat(next.server().command("show table t")).contains("key=192.0.2.7", "gpc0=5");
        }
    }

    @Test
    void handover_thatReachesAClosingSocket_isRepeated() throws Exception {
        int port = Ports.free();
        try (ServerUnderTest old = ServerUnderTest.start(localPeer(port))) {
            old.server().command(ENTRY);
            try (Socket first = interceptHandover(old, port);
                    ServerUnderTest next = ServerUnderTest.start(localPeer(port))) {
                first.shutdownOutput();
                old.server().awaitEnd();
                assertThat(next.server().command("show table t"))
                        .contains("key=192.0.2.7", "gpc0=5");
            }
        }
    }

    private static Socket interceptHandover(ServerUnderTest old, int port) throws IOException {
        try (ServerSocket listener = new ServerSocket()) {
            listener.setOption(StandardSocketOptions.SO_REUSEPORT, true);
            listener.setSoTimeout(30_000);
            listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            old.server().drain();
            return listener.accept();
        }
    }

    @Test
    void peers_configuredWithSsl_useTls() throws Exception {
        String config =
                """
                peers machines
                    default-server ssl verify none
                    bind 127.0.0.1:%d ssl crt %s
                    server test
                    server other 127.0.0.1:%d
                backend t
                    stick-table type ip size 10 expire 1h store gpc0 peers machines
                """
                        .formatted(
                                Ports.free(),
                                ServerUnderTest.certificate("site-pkcs1.pem"),
                                Ports.free());
        try (ServerUnderTest old = ServerUnderTest.start(config);
                ServerUnderTest next = ServerUnderTest.start(config)) {
            old.server().command(ENTRY);
            old.server().drain();
            old.server().awaitEnd();
            assertThat(next.server().command("show table t")).contains("key=192.0.2.7", "gpc0=5");
        }
    }

    @Test
    void reload_withAnotherTable_keepsWhatFitsIntoIt() throws Exception {
        try (ServerUnderTest running = ServerUnderTest.start(table("ip size 10 store gpc0"))) {
            running.server().command(ENTRY);
            running.reload(table("ip size 20 expire 1h store gpc0,gpc1"));
            assertThat(running.server().command("show table t"))
                    .contains("size:20", "key=192.0.2.7", "gpc0=5 gpc1=0");
            running.reload(table("string size 20 store gpc0"));
            assertThat(running.server().command("show table t")).contains("used:0");
        }
    }

    private static String localPeer(int port) {
        return "peers machines\n    peer test 127.0.0.1:%d\n".formatted(port)
                + table("ip size 10 expire 1h store gpc0 peers machines");
    }

    private static String table(String parameters) {
        return "backend t\n    stick-table type " + parameters + "\n";
    }
}
