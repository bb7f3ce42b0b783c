package io.aplomb.platform.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.linux.ProcessUsage;
import io.aplomb.platform.usage.Metric;
import io.aplomb.platform.usage.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetersTest {
    @TempDir private Path proc;

    private void write(String cpu, long kills, long bytes) throws IOException {
        Files.createDirectories(proc.resolve("net"));
        Files.writeString(proc.resolve("stat"), "cpu  " + cpu + "\ncpu0 1 2 3\n");
        Files.writeString(proc.resolve("vmstat"), "nr_free_pages 5\noom_kill " + kills + "\n");
        Files.writeString(
                proc.resolve("meminfo"),
                "MemTotal:  1000 kB\nMemFree: 1 kB\nMemAvailable: 250 kB\nSwapTotal: 8 kB\nSwapFree: 6 kB\n");
        Files.writeString(
                proc.resolve("net/dev"),
                """
                Inter-|   Receive  |  Transmit
                    lo: %2$d 0 0 0 0 0 0 0 %2$d 0 0 0 0 0 0 0
                  eth0:%1$d 0 0 0 0 0 0 0 7 0 0 0 0 0 0 0
                   wg0: %1$d 0 0 0 0 0 0 0 7 0 0 0 0 0 0 0
                """
                        .formatted(bytes, 9 * bytes));
    }

    @Test
    void machine_hasTheGrowthOfItsCounters_withEachPacketOnce() throws IOException {
        MachineMeter meter = new MachineMeter(proc);
        write("100 0 100 100 100 0 0 0 50 0", 4, 1_000);
        assertThat(meter.measure(0)).containsOnlyKeys(Metric.MEMORY_USED, Metric.SWAP);

        write("130 0 120 140 110 0 0 0 80 0", 5, 4_000);

        assertThat(meter.measure(10_000))
                .isEqualTo(
                        Map.of(
                                Metric.PROCESSOR, 50.0 * 10,
                                Metric.DISK_WAIT, 10.0 * 10,
                                Metric.MEMORY_USED, 75.0,
                                Metric.SWAP, 2048.0,
                                Metric.MEMORY_KILLS, 1.0,
                                Metric.RECEIVED, 3_000.0,
                                Metric.SENT, 0.0));
    }

    @Test
    void program_countsAStart_onlyForAnotherMainProcess() {
        Part web = new Part(Part.Kind.APPLICATION, "web");
        ProcessMeter meter = new ProcessMeter();
        Function<ProcessUsage, Map<Metric, Double>> measure =
                usage ->
                        meter.measure(
                                        List.of(
                                                new ProcessMeter.Program(
                                                        "web-1", web, Optional.of(usage))))
                                .getOrDefault(web, Map.of());

        assertThat(measure.apply(new ProcessUsage(9_000, 5, 1, Map.of())))
                .containsOnlyKeys(Metric.MEMORY);
        assertThat(measure.apply(new ProcessUsage(10_000, 5, 1, Map.of())))
                .containsEntry(Metric.PROCESSOR, 100.0)
                .containsEntry(Metric.STARTS, 0.0);
        assertThat(measure.apply(new ProcessUsage(200, 5, 2, Map.of())))
                .containsEntry(Metric.PROCESSOR, 20.0)
                .containsEntry(Metric.STARTS, 1.0);
    }

    private static ProcessMeter.Program program(Part.Kind kind, String name, int pid, long uid) {
        return new ProcessMeter.Program(
                name,
                new Part(kind, name),
                Optional.of(new ProcessUsage(0, 0, 0, Map.of(pid, uid))));
    }

    @Test
    void memoryKill_countsForItsProcess_orElseForTheOnlyUserOfItsAccount() {
        StringBuilder log = new StringBuilder();
        for (String victim : List.of("10 901", "11 901", "70 901", "71 902", "72 903", "10 0")) {
            log.append(
                    "Out of memory: Killed process %s (a) UID:902 ) total-vm:9kB, anon-rss:8kB, file-rss:0kB, shmem-rss:0kB, UID:%s pgtables:4kB oom_score_adj:900\nanother error\n"
                            .formatted((Object[]) victim.split(" ")));
        }
        MemoryKills kills = new MemoryKills(log::toString);
        List<ProcessMeter.Program> programs =
                new ArrayList<>(
                        List.of(
                                program(Part.Kind.WORKER, "web.worker-mail", 11, 901),
                                program(Part.Kind.APPLICATION, "web", 10, 901),
                                program(Part.Kind.DATABASE, "database", 12, 902),
                                program(Part.Kind.DATABASE, "valkey-a", 13, 903),
                                program(Part.Kind.DATABASE, "valkey-b", 14, 903)));
        assertThat(kills.victims(programs, 0)).isEmpty();
        programs.set(0, program(Part.Kind.WORKER, "web.worker-mail", 20, 901));

        assertThat(kills.victims(programs, 5))
                .map(Part::name)
                .containsExactly("database", "web", "web.worker-mail");
    }

    @Test
    void overload_isReportedAfterHalfAnHourWithoutAPause_andNeverInAContainer() throws IOException {
        long minuteMs = 60_000;
        MachineMeter meter = new MachineMeter(proc);
        Path namespace = Files.createDirectories(proc.resolve("self/ns")).resolve("pid");
        Files.createSymbolicLink(namespace, Path.of("pid:[4026531836]"));
        for (int minute = 0; minute <= 50; minute++) {
            Files.writeString(
                    proc.resolve("loadavg"), minute == 20 ? "9 1.90 9 1/2 3" : "0 49.00 0 1/2 3");
            assertThat(meter.overload(minute * minuteMs)).isEmpty();
        }
        assertThat(meter.overload(51 * minuteMs).orElseThrow())
                .contains("for 30 min, and has a load of 49 on 1 processor");

        Files.delete(namespace);
        Files.createSymbolicLink(namespace, Path.of("pid:[4026532200]"));
        assertThat(meter.overload(52 * minuteMs)).isEmpty();
    }

    @Test
    void thisProcess_hasUsedTimeAndMemory() throws IOException {
        ProcessUsage own =
                ProcessUsage.of(List.of((int) ProcessHandle.current().pid(), Integer.MAX_VALUE))
                        .orElseThrow();

        assertThat(own.users())
                .containsExactly(
                        Map.entry(
                                (int) ProcessHandle.current().pid(),
                                ((Number) Files.getAttribute(proc, "unix:uid")).longValue()));
        assertThat(own.cpuMs()).isPositive();
        assertThat(own.memoryBytes()).isGreaterThan(10 << 20);
    }
}
