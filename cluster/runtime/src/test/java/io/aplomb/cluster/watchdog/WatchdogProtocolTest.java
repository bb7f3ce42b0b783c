package io.aplomb.cluster.watchdog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import io.aplomb.cluster.watchdog.LeaseWatchdogSettings.HardwareWatchdogSettings;
import io.aplomb.cluster.watchdog.LeaseWatchdogSettings.SelfFence;
import io.aplomb.linux.netlink.RouteKey;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the line protocol between the daemon and the lease watchdog. */
class WatchdogProtocolTest {
    private static final int CASES = 2_000;
    private static final long SEED = 20_261_121;

    @Test
    void commands_roundTrip() {
        Random random = new Random(SEED);
        for (int i = 0; i < CASES; i++) {
            WatchdogCommand command = command(random);
            String line = WatchdogCommandCodec.write(command);
            assertThat(line).as("case %d", i).isPrintable().doesNotContain("\n");
            assertThat(WatchdogCommandCodec.read(line))
                    .as("case %d: %s", i, line)
                    .isEqualTo(command);
        }
    }

    @Test
    void reports_roundTrip() {
        List<WatchdogReport> reports =
                List.of(
                        new WatchdogReport.Ready(4711, "not locked in memory: why, äh?"),
                        new WatchdogReport.Ready(1, ""),
                        new WatchdogReport.Acknowledged(Long.MAX_VALUE),
                        new WatchdogReport.Lapsed(LeaseExpiryPolicy.DEMOTE, 3),
                        new WatchdogReport.Stopped("group:a b=c%", 124, 5000),
                        new WatchdogReport.Demoted("db", 1),
                        new WatchdogReport.AllStopped(2, 77),
                        new WatchdogReport.SelfFencing("reboot -f"),
                        new WatchdogReport.Message("two\nlines"),
                        new WatchdogReport.Died(9, "status 137"));
        for (WatchdogReport report : reports) {
            String line = WatchdogReportCodec.write(report);
            assertThat(line).doesNotContain("\n");
            assertThat(WatchdogReportCodec.read(line)).isEqualTo(report);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "lease",
                "lease until=x policy=stop",
                "lease until=1 policy=never",
                "hold id=a nothing=1",
                "hold id=a",
                "hold id=a address=nowhere device=",
                "hold id=a stop=prayer limit=1",
                "release id=%4",
                "release id=%ff",
                "release name",
                "reboot now=1"
            })
    void unreadableLine_isRefused(String line) {
        assertThatThrownBy(() -> WatchdogCommandCodec.read(line))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void bytes_areSplitIntoLines_regardlessOfReadBoundaries() {
        byte[] all = "one\ntwo\n\nthree\nfo".getBytes(StandardCharsets.US_ASCII);
        for (int size = 1; size <= all.length; size++) {
            LineBuffer buffer = new LineBuffer();
            List<String> lines = new ArrayList<>();
            for (int at = 0; at < all.length; at += size) {
                int end = Math.min(all.length, at + size);
                lines.addAll(buffer.add(java.util.Arrays.copyOfRange(all, at, end)));
            }
            assertThat(lines).containsExactly("one", "two", "", "three");
        }
    }

    @Test
    void deadline_afterASuspend_countsTheSuspendedTime() {
        LeaseClock clock = new LeaseClock();
        // The machine was suspended for 5 s before this.
        assertThat(clock.deadline(1_000, 5_900, 900)).isEqualTo(6_000);
        // The machine was suspended for 300, and it is unknown whether the deadline was computed
        // before or after that.
        assertThat(clock.deadline(1_050, 6_250, 950)).isEqualTo(6_050);
        // The next deadline was computed after the suspend.
        assertThat(clock.deadline(1_100, 6_300, 1_000)).isEqualTo(6_400);
        assertThat(clock.deadline(Long.MAX_VALUE, 6_300, 1_000)).isEqualTo(Long.MAX_VALUE);
    }

    private static WatchdogCommand command(Random random) {
        return switch (random.nextInt(7)) {
            case 0 -> new WatchdogCommand.Configure(settings(random));
            case 1 ->
                    new WatchdogCommand.Lease(
                            random.nextLong(),
                            LeaseExpiryPolicy.values()[
                                    random.nextInt(LeaseExpiryPolicy.values().length)]);
            case 2 -> new WatchdogCommand.Release(text(random) + "x");
            case 3 -> new WatchdogCommand.Mark(random.nextLong());
            case 4 -> new WatchdogCommand.Shutdown();
            case 5 -> new WatchdogCommand.StopAll();
            default -> new WatchdogCommand.Register(hold(random));
        };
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
