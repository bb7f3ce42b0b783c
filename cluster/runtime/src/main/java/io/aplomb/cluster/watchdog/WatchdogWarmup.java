package io.aplomb.cluster.watchdog;

import com.google.protobuf.ByteString;
import io.aplomb.base.Check;
import io.aplomb.base.net.IpAddress;
import io.aplomb.cluster.lease.Heartbeat;
import io.aplomb.cluster.lease.LeaseConfiguration;
import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import io.aplomb.cluster.lease.LeasePhase;
import io.aplomb.cluster.lease.LeaseStatus;
import io.aplomb.cluster.lease.LeaseTiming;
import io.aplomb.cluster.lease.Suspicion;
import io.aplomb.cluster.link.Peer;
import io.aplomb.cluster.path.PathProbe;
import io.aplomb.cluster.path.PathProber;
import io.aplomb.cluster.path.PathReport;
import io.aplomb.cluster.path.PathState;
import io.aplomb.cluster.watchdog.proto.WatchdogProto;
import io.aplomb.linux.Poller;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * Warms up the code that exchanges heartbeats and handles an expired lease by running it at
 * startup. The classes are then in memory even if the disk hangs, and the first real use is fast.
 */
final class WatchdogWarmup {

    private static final long TIMEOUT_MS = 5_000;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** An unused address from a documentation range (RFC 5737). */
    private static final String UNUSED_ADDRESS = "192.0.2.255";

    /** Few, because the lease is running out while a replacement process warms up. */
    private static final int ITERATIONS = 3;

    private WatchdogWarmup() {}

    static void run(NetworkRemover removals, StepRunner runner, Poller poller) throws IOException {
        IpAddress unused = Check.present(IpAddress.parse(UNUSED_ADDRESS), UNUSED_ADDRESS);
        StopStep command = new StopStep.Command(List.of("/bin/true"), Map.of("A", "b"), TIMEOUT_MS);
        StopStep kill = new StopStep.Kill(new StopStep.PidFile("/nonexistent/pid"), 1, TIMEOUT_MS);
        LeasedResource resource =
                new LeasedResource(
                        "warmup",
                        Set.of(),
                        List.of(new LeasedResource.Address(unused, "")),
                        List.of(command, kill),
                        List.of(),
                        List.of(
                                new StopStep.Marked("warmup=", "of=nothing"),
                                new StopStep.ControlGroup("/nonexistent")));
        WatchdogState state = state(resource);
        exchangeHeartbeats(state);
        for (int i = 0; i < ITERATIONS; i++) {
            decide(state);
            removals.remove(resource.removals());
        }
        StepRunner.kill(resource.processes());
        runner.start(0, command, 0, rc -> new WatchdogEvent.StepEnded(0, rc));
        runner.start(1, kill, 0, rc -> new WatchdogEvent.StepEnded(1, rc));
        int ends = 0;
        for (int i = 0; i < TIMEOUT_MS && ends < 2; i++) {
            List<Integer> ready = poller.await(runner.descriptors(), POLL_NS);
            ends += runner.collect(ready, Long.MAX_VALUE - 1).size();
        }
        runner.abort(0);
    }

    /** Returns the state of a node with one peer. Both have port 0, so nothing is ever sent. */
    private static WatchdogState state(LeasedResource resource) {
        List<InetSocketAddress> nowhere =
                List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        Peer other = new Peer("b", new UUID(0, 2), nowhere);
        ByteString secret = ByteString.copyFrom(new byte[HeartbeatNetwork.KEY_BYTES]);
        HeartbeatNetwork network =
                new HeartbeatNetwork(
                        "a",
                        secret,
                        List.of(new Peer("a", new UUID(0, 1), nowhere), other),
                        Map.of());
        LeaseConfiguration configuration =
                new LeaseConfiguration(
                        "warmup",
                        1,
                        Set.of("a", "b"),
                        Map.of(
                                "a",
                                new LeaseConfiguration.Session(1, 0),
                                "b",
                                new LeaseConfiguration.Session(1, 1)),
                        LeaseTiming.DEFAULT,
                        LeaseExpiryPolicy.STOP,
                        Set.of());
        return new WatchdogState(
                LeaseWatchdogSettings.DEFAULT,
                configuration,
                network.withKey(other.id(), network.keyFor(network.members().getFirst())),
                WatchdogState.NO_LEASE,
                List.of(resource));
    }

    private static void exchangeHeartbeats(WatchdogState state) throws IOException {
        HeartbeatNetwork network = state.network();
        HeartbeatCodec other =
                new HeartbeatCodec(
                        new HeartbeatNetwork("b", network.secret(), network.members(), Map.of()));
        Heartbeat.Sender sender =
                new Heartbeat.Sender(
                        1,
                        LeasePhase.ACTIVE,
                        true,
                        Map.of("a", new Suspicion(1, Suspicion.Level.SUSPECT)));
        PathReport report = new PathReport(Map.of("a", PathState.DOUBTFUL), ByteString.EMPTY);
        try (HeartbeatService service = new HeartbeatService(state, 1, () -> {})) {
            for (int i = 1; i <= ITERATIONS; i++) {
                Heartbeat heartbeat =
                        new Heartbeat(
                                1,
                                i,
                                BootClock.nowNs(),
                                1,
                                true,
                                sender,
                                new Heartbeat.Grant(1, 1));
                service.receive(ByteBuffer.wrap(other.encode("a", heartbeat)));
                service.configure(new PathProber.Settings(1, 1, ByteString.EMPTY));
                service.receive(
                        ByteBuffer.wrap(
                                other.encode("a", new PathProbe(1, i, false, 1, 0, report))));
                service.keepalive(true);
                service.exchange();
                encode(new WatchdogMessage.Paths(service.paths()));
                encode(
                        new WatchdogMessage.Status(
                                service.snapshot().status(), 1, false, Set.of(), false));
            }
        }
    }

    private static void decide(WatchdogState state) throws IOException {
        LeaseWatchdogCore core = new LeaseWatchdogCore();
        byte[] bytes =
                WatchdogCommandCodec.toProto(new WatchdogCommand.Initialize(state, 1))
                        .toByteArray();
        List<WatchdogEvent> events =
                List.of(
                        new WatchdogEvent.CommandReceived(
                                WatchdogCommandCodec.fromProto(
                                        WatchdogProto.Command.parseFrom(bytes))),
                        new WatchdogEvent.Lease(
                                new LeaseStatus.OwnLease(1, LeasePhase.EXPIRED, false, 1, ""),
                                LeaseExpiryPolicy.STOP,
                                Set.of()),
                        new WatchdogEvent.Removed("warmup", true),
                        new WatchdogEvent.StepEnded(0, 0));
        for (WatchdogEvent event : events) {
            for (WatchdogEffect effect : core.on(event, 2)) {
                if (effect instanceof WatchdogEffect.Report(WatchdogReport report)) {
                    encode(new WatchdogMessage.Report(report));
                }
            }
        }
    }

    private static void encode(WatchdogMessage message) {
        byte[] _ = WatchdogMessageCodec.toProto(message).toByteArray();
    }
}
