package io.aplomb.cluster.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.aplomb.cluster.lease.Heartbeat;
import io.aplomb.cluster.lease.LeaseConfiguration;
import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import io.aplomb.cluster.lease.LeasePhase;
import io.aplomb.cluster.lease.LeaseStatus;
import io.aplomb.cluster.lease.LeaseTiming;
import io.aplomb.cluster.link.Peer;
import io.aplomb.cluster.path.PathProbe;
import io.aplomb.cluster.path.PathReport;
import io.aplomb.cluster.path.PathState;
import io.aplomb.cluster.watchdog.proto.HeartbeatProto;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the heartbeats of node a over the loopback interface, with the test in the role of node b.
 * The service's thread is not started, so each exchange happens when the test calls for it.
 */
class HeartbeatServiceTest {
    private static final int LEASE_MS = 600_000;
    private static final int LIMIT_MS = 60_000;

    private DatagramSocket socket;
    private Peer a;
    private Peer b;
    private Peer c;
    private HeartbeatNetwork ofA;
    private HeartbeatNetwork ofB;
    private HeartbeatService service;

    @BeforeEach
    void start() throws IOException {
        socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        socket.setSoTimeout(LIMIT_MS);
        a = peer("a", Ports.free());
        b = peer("b", socket.getLocalPort());
        c = peer("c", Ports.free());
        ofA = HeartbeatNetwork.create("a").withMembers(List.of(a, b, c));
        ofB =
                HeartbeatNetwork.create("b")
                        .withMembers(List.of(a, b, c))
                        .withKey(a.id(), ofA.keyFor(b));
        ofA = ofA.withKey(b.id(), ofB.keyFor(a));
        LeaseConfiguration configuration =
                new LeaseConfiguration(
                        "test",
                        1,
                        Set.of("a", "b", "c"),
                        Map.of("a", new LeaseConfiguration.Session(1, 0)),
                        new LeaseTiming(100, LEASE_MS, LEASE_MS, LEASE_MS),
                        LeaseExpiryPolicy.STOP,
                        Set.of());
        service =
                new HeartbeatService(
                        new WatchdogState(
                                LeaseWatchdogSettings.DEFAULT,
                                configuration,
                                ofA,
                                WatchdogState.NO_LEASE,
                                List.of()),
                        0,
                        () -> {});
    }

    @AfterEach
    void close() throws IOException {
        service.close();
        socket.close();
    }

    @Test
    void grant_countsFromItsRequest_andAReplayDoesNotExtendIt() throws Exception {
        Heartbeat request = request();
        byte[] answer = new HeartbeatCodec(ofB).encode("a", grant(request));
        deliver(answer);
        awaitLease();

        deliver(answer);

        assertThat(lease().untilNs())
                .isEqualTo(request.sentNs() + TimeUnit.MILLISECONDS.toNanos(LEASE_MS));
    }

    @Test
    void forgedDatagrams_areIgnored() throws Exception {
        Heartbeat grant = grant(request());
        HeartbeatNetwork impostor = HeartbeatNetwork.create("b").withMembers(List.of(a, b, c));
        byte[] genuine = new HeartbeatCodec(ofB).encode("a", grant);

        deliver(new HeartbeatCodec(impostor).encode("a", grant));
        deliver(new HeartbeatCodec(ofB).encode("c", grant));
        deliver(
                HeartbeatProto.Datagram.parseFrom(new HeartbeatCodec(ofA).encode("b", grant))
                        .toBuilder()
                        .setSender("b")
                        .build()
                        .toByteArray());
        for (int i = 0; i < genuine.length; i++) {
            byte[] altered = genuine.clone();
            altered[i] ^= 1;
            deliver(altered);
        }

        assertThat(lease().held()).isFalse();
        deliver(genuine);
        awaitLease();
    }

    @Test
    void largeProbe_hasItsExactSize_andIsAuthenticated() {
        PathProbe probe =
                new PathProbe(
                        1,
                        2,
                        true,
                        8_972,
                        1_472,
                        new PathReport(
                                Map.of("c", PathState.LOSSY), ByteString.copyFromUtf8("report")));
        HeartbeatNetwork impostor = HeartbeatNetwork.create("b").withMembers(List.of(a, b, c));
        HeartbeatCodec receiver = new HeartbeatCodec(ofA);

        byte[] genuine = new HeartbeatCodec(ofB).encode("a", probe);

        assertThat(genuine).hasSize(1_472);
        assertThat(receiver.decode(ByteBuffer.wrap(genuine)))
                .contains(new HeartbeatCodec.Probed("b", probe));
        assertThat(
                        receiver.decode(
                                ByteBuffer.wrap(new HeartbeatCodec(impostor).encode("a", probe))))
                .isEmpty();
    }

    @Test
    void malformedDatagrams_areIgnored() throws Exception {
        byte[] genuine = new HeartbeatCodec(ofB).encode("a", grant(request()));
        Random random = new Random(1);
        byte[] nestedGroups = new byte[20_000];
        Arrays.fill(nestedGroups, (byte) 0x23);

        deliver(nestedGroups);
        for (int length = 0; length < genuine.length; length++) {
            byte[] noise = new byte[length];
            random.nextBytes(noise);
            deliver(noise);
            deliver(Arrays.copyOf(genuine, length));
        }

        assertThat(lease().held()).isFalse();
        deliver(genuine);
        awaitLease();
    }

    @Test
    void removedMember_losesItsKey() throws Exception {
        byte[] genuine = new HeartbeatCodec(ofB).encode("a", grant(request()));
        service.configure(ofA.withMembers(List.of(a, c)).withMembers(List.of(a, b, c)));

        deliver(genuine);

        assertThat(lease().held()).isFalse();
    }

    @Test
    void addressInUse_isBoundOnceItIsFree() throws Exception {
        Heartbeat request;
        try (var _ = new DatagramSocket(a.addresses().getFirst())) {
            request = request();
        }
        byte[] answer = new HeartbeatCodec(ofB).encode("a", grant(request));

        Polling.await(
                "the lease",
                () -> {
                    deliver(answer);
                    return lease().held();
                },
                () -> lease().toString());
    }

    private Heartbeat request() throws IOException {
        service.exchange();
        DatagramPacket packet = new DatagramPacket(new byte[1_500], 1_500);
        socket.receive(packet);
        return new HeartbeatCodec(ofB)
                .decode(ByteBuffer.wrap(packet.getData(), 0, packet.getLength()))
                .map(HeartbeatCodec.Received.class::cast)
                .orElseThrow()
                .heartbeat();
    }

    private static Heartbeat grant(Heartbeat request) {
        Heartbeat.Sender sender = new Heartbeat.Sender(0, LeasePhase.NONE, false, Map.of());
        return new Heartbeat(
                1, 1, request.sentNs(), 100, false, sender, new Heartbeat.Grant(1, LEASE_MS));
    }

    private void deliver(byte[] datagram) throws IOException {
        socket.send(new DatagramPacket(datagram, datagram.length, a.addresses().getFirst()));
        service.exchange();
    }

    private void awaitLease() throws Exception {
        Polling.await(
                "the lease",
                () -> service.exchange() >= 0 && lease().held(),
                () -> lease().toString());
    }

    private LeaseStatus.OwnLease lease() {
        return service.snapshot().status().own();
    }

    private static Peer peer(String name, int port) {
        return new Peer(
                name,
                UUID.randomUUID(),
                List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
    }
}
