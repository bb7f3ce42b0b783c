package io.aplomb.cluster.watchdog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import io.aplomb.cluster.lease.LeasePhase;
import io.aplomb.cluster.lease.LeaseStatus;
import io.aplomb.cluster.lease.Suspicion;
import io.aplomb.cluster.link.Peer;
import io.aplomb.cluster.path.PathProber;
import io.aplomb.cluster.watchdog.LeaseWatchdogSettings.HardwareWatchdogSettings;
import io.aplomb.cluster.watchdog.LeaseWatchdogSettings.SelfFence;
import io.aplomb.cluster.watchdog.proto.WatchdogProto;
import io.aplomb.linux.netlink.RouteKey;
import io.aplomb.testkit.Seeds;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the protocol between the daemon and the lease watchdog. */
class WatchdogProtocolTest {
    private static final int CASES = Seeds.rounds(2_000);
    private static final long SEED = 20_261_121;
    private static final List<WatchdogReport> REPORTS =
            List.of(
                    new WatchdogReport.Lapsed(LeaseExpiryPolicy.DEMOTE, 3),
                    new WatchdogReport.Stopped("group:a b=c%", 124, 5000),
                    new WatchdogReport.Demoted("db", 1),
                    new WatchdogReport.AllStopped(2, 77),
                    new WatchdogReport.SelfFencing("reboot -f"),
                    new WatchdogReport.Message("two lines"));

    @Test
    void commands_roundTrip() throws IOException {
        Random random = new Random(SEED);
        for (int i = 0; i < CASES; i++) {
            WatchdogCommand command = command(random);
            byte[] bytes = WatchdogCommandCodec.toProto(command).toByteArray();

            assertThat(WatchdogCommandCodec.fromProto(WatchdogProto.Command.parseFrom(bytes)))
                    .as("case %d", i)
                    .isEqualTo(command);
        }
    }

    @Test
    void messages_roundTrip() throws IOException {
        LeaseStatus lease =
                new LeaseStatus(
                        "id",
                        true,
                        new LeaseStatus.OwnLease(3, LeasePhase.RELEASING, true, 77, "why"),
                        Map.of("b", new Suspicion(4, Suspicion.Level.STOPPED)),
                        Map.of("b", new LeaseStatus.Revocation(4, 2, -9)),
                        Map.of("b", new LeaseStatus.Peer(true, -1, 12)));
        List<WatchdogMessage> messages = new ArrayList<>();
        messages.add(new WatchdogMessage.Hello(4711, "build", "not locked: äh?", Optional.empty()));
        messages.add(new WatchdogMessage.Hello(1, "", "", Optional.of(state(new Random(SEED)))));
        messages.add(new WatchdogMessage.Status(lease, 5, true, Set.of("db"), false));
        REPORTS.forEach(report -> messages.add(new WatchdogMessage.Report(report)));

        for (WatchdogMessage message : messages) {
            byte[] bytes = WatchdogMessageCodec.toProto(message).toByteArray();

            assertThat(WatchdogMessageCodec.fromProto(WatchdogProto.Message.parseFrom(bytes)))
                    .isEqualTo(message);
        }
    }

    @Test
    void invalidCommand_isRefused() {
        WatchdogProto.Resource.Builder resource = WatchdogProto.Resource.newBuilder().setId("a");
        WatchdogProto.Removal.Builder nowhere =
                WatchdogProto.Removal.newBuilder()
                        .setAddress(WatchdogProto.Removal.Address.newBuilder().setIp("nowhere"));
        for (WatchdogProto.Command.Builder command :
                List.of(
                        WatchdogProto.Command.newBuilder(),
                        WatchdogProto.Command.newBuilder().setRegister(resource.clone()),
                        WatchdogProto.Command.newBuilder()
                                .setRegister(resource.clone().addRemovals(nowhere)),
                        WatchdogProto.Command.newBuilder()
                                .setRegister(
                                        resource.clone().addStop(WatchdogProto.Step.newBuilder())),
                        WatchdogProto.Command.newBuilder()
                                .setConfigureLease(
                                        WatchdogProto.LeaseConfiguration.newBuilder()
                                                .setPolicyValue(99)))) {
            assertThatThrownBy(() -> WatchdogCommandCodec.fromProto(command.build()))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void log_withATruncatedEntry_returnsTheOthers(@TempDir Path state) throws IOException {
        LeaseWatchdogLog log = new LeaseWatchdogLog(state);
        REPORTS.forEach(report -> log.add(new LeaseWatchdogLog.Entry(1, report)));
        byte[] bytes = Files.readAllBytes(state.resolve("guard"));
        Files.write(state.resolve("guard"), Arrays.copyOf(bytes, bytes.length - 1));

        assertThat(log.drain())
                .extracting(LeaseWatchdogLog.Entry::report)
                .isEqualTo(REPORTS.subList(0, REPORTS.size() - 1));
    }

    private static WatchdogCommand command(Random random) {
        return switch (random.nextInt(14)) {
            case 0 -> new WatchdogCommand.Configure(settings(random));
            case 1 -> new WatchdogCommand.ConfigureLease(state(random).configuration());
            case 2 -> new WatchdogCommand.Release(text(random) + "x");
            case 3 -> new WatchdogCommand.Mark(random.nextLong());
            case 4 -> new WatchdogCommand.Shutdown();
            case 5 -> new WatchdogCommand.Surrender(text(random));
            case 6 -> new WatchdogCommand.Attach(random.nextInt());
            case 7 -> new WatchdogCommand.Initialize(state(random), random.nextInt());
            case 8 -> new WatchdogCommand.ConfigureNetwork(state(random).network());
            case 9 -> new WatchdogCommand.Starting(Set.copyOf(arguments(random)));
            case 10 -> new WatchdogCommand.Keepalive(random.nextBoolean());
            case 11 ->
                    new WatchdogCommand.ProbePaths(
                            new PathProber.Settings(
                                    random.nextInt(),
                                    random.nextInt(),
                                    ByteString.copyFromUtf8(text(random))));
            default -> new WatchdogCommand.Register(hold(random));
        };
    }

    private static WatchdogState state(Random random) {
        Peer peer =
                new Peer(
                        text(random),
                        new UUID(random.nextLong(), 1),
                        List.of(
                                new InetSocketAddress("192.0.2.1", 5405),
                                new InetSocketAddress("2001:db8::1", 1)));
        LeaseExpiryPolicy policy = LeaseExpiryPolicy.values()[random.nextInt(4)];
        LeasePhase phase = LeasePhase.values()[random.nextInt(5)];
        return new WatchdogState(
                settings(random),
                SoleVoter.expiring(random.nextInt(), policy, Set.copyOf(arguments(random)))
                        .getLast(),
                HeartbeatNetwork.create("a")
                        .withMembers(List.of(peer))
                        .withKey(peer.id(), ByteString.copyFromUtf8("key")),
                new LeaseStatus.OwnLease(
                        1, phase, random.nextBoolean(), random.nextLong(), text(random)),
                List.of(hold(random)));
    }

    private static LeaseWatchdogSettings settings(Random random) {
        List<SelfFence> methods = new ArrayList<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            methods.add(
                    random.nextBoolean()
                            ? new SelfFence.SysRq('b')
                            : new SelfFence.Program(arguments(random)));
        }
        return new LeaseWatchdogSettings(
                random.nextInt(1_000),
                1 + random.nextInt(1_000),
                methods,
                random.nextBoolean()
                        ? Optional.empty()
                        : Optional.of(new HardwareWatchdogSettings(Path.of("/dev/watch dog"), 10)));
    }

    private static LeasedResource hold(Random random) {
        List<LeasedResource.Removal> removals = new ArrayList<>();
        IpAddress v6 = Objects.requireNonNull(IpAddress.parse("2001:db8::1"));
        removals.add(new LeasedResource.Address(v6, random.nextBoolean() ? "" : "eth0"));
        if (random.nextBoolean()) {
            IpNetwork network = Objects.requireNonNull(IpNetwork.parse("198.51.100.0/24"));
            removals.add(
                    new LeasedResource.RouteRemoval(
                            new RouteKey(1, network, 254, 0, random.nextInt(99), 0xba)));
        }
        return new LeasedResource(
                text(random) + "x",
                Set.copyOf(arguments(random)),
                removals,
                steps(random),
                steps(random),
                random.nextBoolean()
                        ? List.of()
                        : List.of(
                                new StopStep.Marked(text(random), text(random)),
                                new StopStep.Session(1, 2)));
    }

    private static List<StopStep> steps(Random random) {
        List<StopStep> steps = new ArrayList<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            long limitMs = random.nextInt(100_000);
            steps.add(
                    switch (random.nextInt(5)) {
                        case 0 ->
                                new StopStep.Kill(
                                        new StopStep.Group(random.nextInt(), random.nextLong()),
                                        5,
                                        limitMs);
                        case 1 ->
                                new StopStep.Kill(
                                        new StopStep.Session(random.nextInt(), random.nextLong()),
                                        0,
                                        limitMs);
                        case 2 ->
                                new StopStep.Kill(
                                        new StopStep.ControlGroup(text(random)), 5, limitMs);
                        case 3 -> new StopStep.Kill(new StopStep.PidFile(text(random)), 5, limitMs);
                        default ->
                                new StopStep.Command(arguments(random), variables(random), limitMs);
                    });
        }
        return steps;
    }

    private static Map<String, String> variables(Random random) {
        Map<String, String> variables = new LinkedHashMap<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            variables.put("OCF_RESKEY_" + i, text(random));
        }
        return variables;
    }

    private static List<String> arguments(Random random) {
        List<String> arguments = new ArrayList<>();
        for (int i = 1 + random.nextInt(3); i > 0; i--) {
            arguments.add(i + text(random));
        }
        return arguments;
    }

    private static String text(Random random) {
        String alphabet = "abcZ09 =%\n\t\"'\\äß€\u0000\uD83D\uDE00/-";
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(6); i > 0; i--) {
            int at = random.nextInt(alphabet.codePointCount(0, alphabet.length()));
            text.appendCodePoint(alphabet.codePointAt(alphabet.offsetByCodePoints(0, at)));
        }
        return text.toString();
    }
}
