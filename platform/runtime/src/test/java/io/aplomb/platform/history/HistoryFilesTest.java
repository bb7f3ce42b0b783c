package io.aplomb.platform.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.platform.usage.LoggedRequest;
import io.aplomb.platform.usage.Metric;
import io.aplomb.platform.usage.Part;
import io.aplomb.platform.usage.Steps;
import io.aplomb.platform.usage.Usage;
import io.aplomb.platform.usage.UsageCodec;
import io.aplomb.platform.usage.UsageReport;
import io.aplomb.platform.usage.UsageTotals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryFilesTest {
    private static final long START_MS = Instant.parse("2026-11-02T00:00:00Z").toEpochMilli();
    private static final long DAY_MS = 24 * Usage.HOUR_MS;

    @TempDir private Path directory;

    private static Usage minute(String machine, long minute) {
        Usage usage = new Usage(machine, START_MS + minute * Usage.MINUTE_MS);
        usage.cover(Usage.MINUTE_MS);
        usage.add(Part.MACHINE, Metric.MEMORY_KILLS, 1);
        usage.add(new LoggedRequest("web", "GET /a HTTP/1.1", 200, minute));
        return usage;
    }

    private static UsageReport report(HistoryFiles files, long days) throws IOException {
        Steps steps = Steps.of(START_MS, START_MS + days * DAY_MS, 24);
        UsageTotals totals = new UsageTotals(steps);
        files.read(steps, totals);
        return totals.report();
    }

    @Test
    void summariesOfHours_giveTheSameReport_andFollowALateCopy() throws IOException {
        HistoryFiles files = new HistoryFiles(directory, 1);
        for (long minute = 0; minute < 3 * 24 * 60; minute += 7) {
            files.add("node1", minute("node1", minute));
        }
        UsageReport ofMinutes = report(files, 3);

        files.tidy(START_MS + 2 * DAY_MS);
        assertThat(directory.toFile().list())
                .filteredOn(name -> name.endsWith(".hours"))
                .hasSize(2);
        assertThat(report(files, 3)).isEqualTo(ofMinutes);

        files.append("2026-11-02.node2.5", 0, UsageCodec.encode(minute("node2", 9)));
        assertThat(report(files, 3).names()).contains("node2");
    }

    @Test
    void cutFile_keepsItsEarlierRecords_andALongerCopyCompletesIt() throws IOException {
        HistoryFiles files = new HistoryFiles(directory, 1);
        String name = "2026-11-02.node2.5";
        byte[] first = UsageCodec.encode(minute("node2", 1));
        byte[] second = UsageCodec.encode(minute("node2", 2));
        files.append(name, 0, first);
        files.append(name, first.length, Arrays.copyOf(second, 9));
        assertThat(report(files, 1).traffic().getFirst().count()).isEqualTo(1);

        // Two threads may fetch the same piece.
        for (int attempt = 0; attempt < 2; attempt++) {
            files.append(name, first.length + 9L, Arrays.copyOfRange(second, 9, second.length));
        }
        assertThat(report(files, 1).traffic().getFirst().count()).isEqualTo(2);
        assertThat(files.size(name)).isEqualTo(first.length + second.length);
    }

    @Test
    void files_expireAfterThirtyDays_andHaveOnlyTheirOwnNames() throws IOException {
        HistoryFiles files = new HistoryFiles(directory, 1);
        files.add("node1", minute("node1", 0));

        files.tidy(START_MS + 30 * DAY_MS);
        assertThat(files.sizes()).hasSize(1);
        files.tidy(START_MS + 31 * DAY_MS);
        assertThat(directory).isEmptyDirectory();
        assertThatThrownBy(() -> files.read("../secret", 0)).hasMessageContaining("no file");
    }

    @Test
    void minutes_thatCannotBeWritten_waitForTheDisk() throws IOException {
        HistoryFiles files = new HistoryFiles(directory.resolve("absent"), 1);
        Recorder recorder = new Recorder(files, START_MS);
        recorder.begin("node1", START_MS);
        recorder.record(usage -> usage.add(new Part(Part.Kind.DISK, "/"), Metric.DISK_USED, 100));
        assertThatThrownBy(() -> recorder.flush(START_MS + Usage.MINUTE_MS))
                .isInstanceOf(IOException.class);

        Files.createDirectory(directory.resolve("absent"));
        recorder.flush(START_MS + 2 * Usage.MINUTE_MS);

        assertThat(report(files, 1).series().getFirst().values().getFirst()).isEqualTo(100);
    }
}
