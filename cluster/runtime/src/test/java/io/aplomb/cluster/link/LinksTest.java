package io.aplomb.cluster.link;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.pki.ClusterAuthority;
import io.aplomb.cluster.pki.ClusterIdentity;
import io.aplomb.cluster.pki.NodeSubject;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.SlowTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests real links over the loopback interface. The silence timeout is long, because the machine
 * may be busy.
 */
class LinksTest {
    private static final LinkSettings LENIENT_SETTINGS =
            LinkSettings.defaults().withKeepalive(Duration.ofMillis(50), Duration.ofSeconds(20));

    private final ClusterAuthority authority = authority();
    private final List<Node> nodes = new ArrayList<>();

    private record Node(Peer self, RecordingLinkListener events, Links links) {
        /** Returns this node as its peers see it. */
        Peer seen() throws Exception {
            return new Peer(self.name(), self.id(), links.report().get(60, SECONDS).listening());
        }
    }

    @AfterEach
    void closeAll() {
        nodes.forEach(node -> node.links().close());
    }

    @Test
    void nodes_findEachOtherAndTalk() throws Exception {
        Node a = start("a", 1, LENIENT_SETTINGS);
        Node b = start("b", 1, LENIENT_SETTINGS);
        Node c = start("c", 1, LENIENT_SETTINGS);
        connectAll(a, b, c);
        a.events().await("up b");
        b.events().awaitAll("up a", "up c");
        c.events().await("up b");
        assertThat(b.links().send("a", "from b".getBytes(UTF_8))).isTrue();
        assertThat(b.links().send("c", "from b too".getBytes(UTF_8))).isTrue();
        assertThat(new String(a.events().awaitMessage(), UTF_8)).isEqualTo("from b");
        assertThat(new String(c.events().awaitMessage(), UTF_8)).isEqualTo("from b too");
    }

    @Test
    @SlowTest
    void messages_comeWholeAndInOrder_bothWaysAtOnce() throws Exception {
        Node a = start("a", 2, LENIENT_SETTINGS);
        Node b = start("b", 2, LENIENT_SETTINGS);
        connectAll(a, b);
        a.events().await("up b");
        b.events().await("up a");
        int count = 60;
        for (int i = 0; i < count; i++) {
            int size = i * 997 % 5 == 0 ? 300_000 : i * 13;
            sendWhenThereIsRoom(a, "b", numbered(i, size));
            sendWhenThereIsRoom(b, "a", numbered(i, size));
        }
        for (int i = 0; i < count; i++) {
            int size = i * 997 % 5 == 0 ? 300_000 : i * 13;
            assertThat(b.events().awaitMessage()).isEqualTo(numbered(i, size));
            assertThat(a.events().awaitMessage()).isEqualTo(numbered(i, size));
        }
    }

    @Test
    void messageToAnAbsentPeer_isDroppedAndCounted() throws Exception {
        Node a = start("a", 1, LENIENT_SETTINGS);
        var absent =
                new Peer("b", UUID.randomUUID(), List.of(new InetSocketAddress("127.0.0.1", 9)));
        a.links().setPeers(List.of(a.self(), absent));
        assertThat(a.links().send("b", new byte[1])).isFalse();
        assertThat(a.links().send("stranger", new byte[1])).isFalse();
        assertThat(a.links().report().get(60, SECONDS).peers().getFirst().messagesDropped())
                .isEqualTo(1);
    }

    @Test
    void goodbye_isNotReportedAsDeath() throws Exception {
        Node a = start("a", 2, LENIENT_SETTINGS);
        Node b = start("b", 2, LENIENT_SETTINGS);
        connectAll(a, b);
        a.events().await("up b");
        b.links().close(true);
        assertThat(a.events().await("down b").line()).isEqualTo("down b GOODBYE");
    }

    @Test
    void processExit_isDetectedImmediately_byInitiatorAndAcceptor() throws Exception {
        Node a = start("a", 2, LENIENT_SETTINGS);
        Node b = start("b", 2, LENIENT_SETTINGS);
        Node c = start("c", 2, LENIENT_SETTINGS);
        connectAll(a, b, c);
        b.events().awaitAll("up a", "up c");
        a.events().await("up b");
        c.events().await("up b");
        b.links().close(false);
        assertThat(a.events().await("down b").line()).isEqualTo("down b PROCESS_DEATH");
        assertThat(c.events().await("down b").line()).isEqualTo("down b PROCESS_DEATH");
    }

    @Test
    void restartedProcess_isDownAndUpAgain() throws Exception {
        Node a = start("a", 1, LENIENT_SETTINGS);
        Node b = start("b", 1, LENIENT_SETTINGS);
        connectAll(a, b);
        a.events().await("up b");
        b.links().close(false);
        a.events().await("down b");
        Node again = start(identity(b.self().name(), b.self().id()), 1, LENIENT_SETTINGS);
        connectAll(a, again);
        a.events().await("up b");
        again.events().await("up a");
        assertThat(again.links().send("a", "again".getBytes(UTF_8))).isTrue();
        assertThat(new String(a.events().awaitMessage(), UTF_8)).isEqualTo("again");
    }

    @Test
    void removedNode_isRefused_andItsNameWithAnotherIdentityIsNot() throws Exception {
        Node a = start("a", 1, LENIENT_SETTINGS);
        Node b = start("b", 1, LENIENT_SETTINGS);
        connectAll(a, b);
        a.events().await("up b");
        b.events().await("up a");
        a.links().setPeers(List.of(a.self()));
        assertThat(a.events().await("down b").line()).isEqualTo("down b REMOVED");
        assertThat(b.events().await("down a").line()).isEqualTo("down a SILENCE");
        Node other = start("b", 1, LENIENT_SETTINGS);
        connectAll(a, other);
        a.events().await("up b");
        other.events().await("up a");
        assertThat(b.events().lines().stream().filter("up a"::equals)).hasSize(1);
    }

    @Test
    void peerThatWasDownBefore_removedAndAddedAgain_comesUp() throws Exception {
        Node a = start("a", 1, LENIENT_SETTINGS);
        Node b = start("b", 1, LENIENT_SETTINGS);
        connectAll(a, b);
        a.events().await("up b");
        b.events().await("up a");

        // Each removal also makes the other end declare this one down, and count a session.
        for (Node remover : List.of(b, a)) {
            remover.links().setPeers(List.of(remover.self()));
            a.events().await("down b");
            b.events().await("down a");
            connectAll(a, b);
            a.events().await("up b");
            b.events().await("up a");
        }
    }

    @Test
    void nodeOfAnotherAuthority_isRefusedAndCounted() throws Exception {
        Node a = start("a", 1, LENIENT_SETTINGS);
        UUID id = UUID.randomUUID();
        ClusterIdentity forged =
                authority().identity(new NodeSubject("demo", "b", id), List.of(), Instant.now());
        Node b = start(forged, 1, LENIENT_SETTINGS);
        connectAll(a, b);
        LinksReport report;
        do {
            report = a.links().report().get(60, SECONDS);
        } while (report.refused() < 3);
        assertThat(a.events().lines()).isEmpty();
        assertThat(b.events().lines()).isEmpty();
        assertThat(report.lastRefusal()).isNotEmpty();
    }

    @Test
    @SlowTest
    void garbageAndIdleConnections_areBoundedAndHarmless() throws Exception {
        Node a = start("a", 1, LENIENT_SETTINGS);
        Node b = start("b", 1, LENIENT_SETTINGS);
        InetSocketAddress target = a.seen().addresses().getFirst();
        List<Socket> attackers = new ArrayList<>();
        try {
            for (int i = 0; i < 300; i++) {
                Socket socket = new Socket(target.getAddress(), target.getPort());
                attackers.add(socket);
                if (i % 3 == 0) {
                    socket.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(UTF_8));
                } else if (i % 3 == 1) {
                    socket.getOutputStream().write(new byte[] {22, 3, 1, 2});
                }
            }
            connectAll(a, b);
            a.events().await("up b");
            for (Socket socket : attackers) {
                socket.setSoTimeout(60_000);
                assertThat(isClosed(socket)).isTrue();
            }
        } finally {
            for (Socket socket : attackers) {
                socket.close();
            }
        }
        assertThat(a.links().report().get(60, SECONDS).refused()).isGreaterThanOrEqualTo(250);
        assertThat(a.events().lines()).doesNotContain("down b");
    }

    @Test
    void peerRemovedDuringTheHandshake_doesNotEndTheLinks() throws Exception {
        Node a = start("a", 1, LENIENT_SETTINGS);
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var address = new InetSocketAddress(silent.getInetAddress(), silent.getLocalPort());
            a.links()
                    .setPeers(
                            List.of(a.self(), new Peer("b", UUID.randomUUID(), List.of(address))));
            try (Socket accepted = silent.accept()) {
                assertThat(accepted.getInputStream().read())
                        .as("a TLS handshake record")
                        .isEqualTo(22);

                a.links().setPeers(List.of(a.self()));

                assertThat(a.links().report().get(60, SECONDS).peers()).isEmpty();
            }
        }
    }

    @Test
    void removingOneOfTwoNetworks_losesOnlyALink() throws Exception {
        Node a = start("a", 2, LENIENT_SETTINGS);
        Node b = start("b", 2, LENIENT_SETTINGS);
        connectAll(a, b);
        a.events().awaitAll("up b", "link b 0 up", "link b 1 up");
        b.events().awaitAll("up a", "link a 0 up", "link a 1 up");
        Peer seen = b.seen();
        var fewer = new Peer(seen.name(), seen.id(), List.of(seen.addresses().getFirst()));
        a.links().setPeers(List.of(a.self(), fewer));
        assertThat(a.events().await("link b 1 down").line()).isEqualTo("link b 1 down REMOVED");
        assertThat(b.events().await("link a 1 down").line()).isEqualTo("link a 1 down UNHEARD");
        assertThat(a.links().send("b", "still".getBytes(UTF_8))).isTrue();
        assertThat(new String(b.events().awaitMessage(), UTF_8)).isEqualTo("still");
    }

    @Test
    void failureOfTheListener_endsTheLinks() throws Exception {
        Node a = start("a", 1, LENIENT_SETTINGS);
        Node b = start("b", 1, LENIENT_SETTINGS);
        connectAll(a, b);
        a.events().await("up b");
        LinkListener broken =
                new LinkListener() {
                    @Override
                    public void peerUp(String peer) {
                        throw new IllegalStateException("a bug");
                    }

                    @Override
                    public void peerDown(String peer, DownCause cause, long silentNs) {}

                    @Override
                    public void message(String peer, byte[] bytes) {}
                };
        ClusterIdentity c = identity("c", UUID.randomUUID());
        try (Links links = Links.start(c, LENIENT_SETTINGS, broken)) {
            var self = new Peer("c", c.subject().id(), loopback(1));
            links.setPeers(List.of(self));
            var seen = new Peer("c", self.id(), links.report().get(60, SECONDS).listening());
            links.setPeers(List.of(self, a.seen()));
            a.links().setPeers(List.of(a.self(), b.seen(), seen));
            assertThat(links.ended().handle((_, fault) -> fault).get(60, SECONDS))
                    .hasRootCauseMessage("a bug");
        }
    }

    private static boolean isClosed(Socket socket) {
        try {
            while (socket.getInputStream().read() >= 0) {
                // a TLS alert may precede the end of the stream
            }
            return true;
        } catch (java.net.SocketTimeoutException stillOpen) {
            return false;
        } catch (IOException reset) {
            return true;
        }
    }

    private static void sendWhenThereIsRoom(Node from, String to, byte[] message) throws Exception {
        while (!from.links().send(to, message)) {
            // the report is produced by the thread that frees queue space
            from.links().report().get(60, SECONDS);
        }
    }

    private static byte[] numbered(int number, int size) {
        byte[] message = new byte[size];
        Arrays.fill(message, (byte) number);
        return message;
    }

    /** Makes every node a peer of all the others. */
    private static void connectAll(Node... all) throws Exception {
        for (Node node : all) {
            List<Peer> peers = new ArrayList<>();
            for (Node other : all) {
                peers.add(other == node ? node.self() : other.seen());
            }
            node.links().setPeers(peers);
        }
    }

    private Node start(String name, int networks, LinkSettings settings) throws Exception {
        return start(identity(name, UUID.randomUUID()), networks, settings);
    }

    private Node start(ClusterIdentity identity, int networks, LinkSettings settings)
            throws Exception {
        RecordingLinkListener events = new RecordingLinkListener();
        var self = new Peer(identity.name(), identity.subject().id(), loopback(networks));
        Node node = new Node(self, events, Links.start(identity, settings, events));
        nodes.add(node);
        node.links().setPeers(List.of(self));
        return node;
    }

    /**
     * Returns one address per network, each with a port that nothing else takes after the node has
     * closed it.
     */
    private static List<InetSocketAddress> loopback(int networks) throws IOException {
        List<InetSocketAddress> addresses = new ArrayList<>();
        for (int network = 1; network <= networks; network++) {
            addresses.add(
                    new InetSocketAddress(
                            InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) network}),
                            Ports.free()));
        }
        return addresses;
    }

    private ClusterIdentity identity(String name, UUID id) throws Exception {
        return authority.identity(new NodeSubject("demo", name, id), List.of(), Instant.now());
    }

    private static ClusterAuthority authority() {
        try {
            return ClusterAuthority.create("demo", Instant.now());
        } catch (java.security.cert.CertificateException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
