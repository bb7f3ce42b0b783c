package io.aplomb.monitoring.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.LeftoverProcesses;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Differential test that runs the same mon.cf under Mon and under Aplomb. */
@SystemTest
final class MonComparisonTest {

    private static final String WATCHES =
            """
            hostgroup web one two

            watch web
                service http
                    description the shop
                    SHOP=blue
                    interval 1s
                    monitor counting.monitor 1,2 one ;;
                    period wd {Sun-Sat}
                        alert noting.alert someone -x
                        upalert noting.alert someone
                        alertevery 1h
                    period second: wd {Sun-Sat}
                        alertafter 2
                        alert exit=3 noting.alert three
                        alert exit=4-9 noting.alert four
                        upalert noting.alert three
                service sql
                    interval 1s
                    monitor counting.monitor 2 two
                    period wd {Sun-Sat}
                        numalerts 1
                        alert noting.alert all
                        upalert noting.alert all
                service net
                    interval 1s
                    monitor counting.monitor 1,2,3,4,5,6,7,8,9 one
                    period wd {Sun-Sat}
                        numalerts 1
                        alert noting.alert net
                service behind
                    interval 1s
                    monitor counting.monitor 2,3,4 one
                    depend web:net
                    period wd {Sun-Sat}
                        alert noting.alert nobody
            """;

    private static final List<String> SERVICES = List.of("http", "sql", "net", "behind");

    /**
     * Expected alerts: five for two failures and a recovery of http, two for sql and one for net.
     */
    private static final int ALERTS = 8;

    private static final long TIMEOUT_NS = Duration.ofSeconds(60).toNanos();

    @TempDir private Path directory;

    @Test
    void alerts_ofServicesThatFailAndComeBack_areThoseOfMon() throws Exception {
        Path mon = RequiredTool.path("mon");
        MonSite theirs = MonSite.make(directory.resolve("theirs"), WATCHES);
        MonSite ours = MonSite.make(directory.resolve("ours"), WATCHES);
        String port = Integer.toString(Ports.free());
        Process process =
                new ProcessBuilder(
                                mon.toString(),
                                "-c",
                                theirs.configuration().toString(),
                                "-p",
                                port,
                                "-t",
                                port)
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("said").toFile())
                        .start();
        try (WatchService changes = directory.getFileSystem().newWatchService();
                RunningMon running =
                        new RunningMon(
                                directory.resolve("run"),
                                List.of(
                                        "-c",
                                        ours.configuration().toString(),
                                        "--state",
                                        ours.directory().resolve("kept").toString()))) {
            for (MonSite site : List.of(theirs, ours)) {
                site.state().register(changes, StandardWatchEventKinds.ENTRY_MODIFY);
            }
            long endNs = System.nanoTime() + TIMEOUT_NS;
            while (!(isComplete(theirs) && isComplete(ours)) && System.nanoTime() < endNs) {
                assertThat(running.outputIfExited()).isEmpty();
                WatchKey changed = changes.poll(5, TimeUnit.SECONDS);
                if (changed != null) {
                    changed.pollEvents();
                    changed.reset();
                }
            }
        } finally {
            process.destroy();
            process.waitFor(10, TimeUnit.SECONDS);
            LeftoverProcesses.killAll(directory);
        }

        assertThat(theirs.alerts())
                .as(Files.readString(directory.resolve("said")))
                .containsOnlyKeys("http", "net", "sql");
        assertThat(ours.alerts()).isEqualTo(theirs.alerts());
        for (String service : SERVICES) {
            // The state of a dependency at the first check depends on timing.
            int from = service.equals("behind") ? 2 : 0;
            assertThat(ours.monitor(service).subList(from, 3))
                    .isEqualTo(theirs.monitor(service).subList(from, 3));
        }
    }

    /**
     * Returns whether each monitor has run three times and the resulting alerts have been recorded.
     */
    private static boolean isComplete(MonSite site) throws IOException {
        for (String service : SERVICES) {
            if (site.monitor(service).size() < 3) {
                return false;
            }
        }
        return site.alerts().values().stream().flatMap(List::stream).mapToInt(List::size).sum()
                >= ALERTS;
    }
}
