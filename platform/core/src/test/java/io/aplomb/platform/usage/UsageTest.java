package io.aplomb.platform.usage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UsageTest {
    private static final long START_MS = Instant.parse("2026-11-02T00:00:00Z").toEpochMilli();
    private static final Part WEB = new Part(Part.Kind.APPLICATION, "web");

    private static LoggedRequest request(String target, int status, long ms) {
        return LoggedRequest.parse(
                        "web.static/node1 2001:db8::1 \"GET %s HTTP/1.1\" %d 10 %d ms"
                                .formatted(target, status, ms))
                .orElseThrow();
    }

    private static UsageReport report(int minutes, List<Usage> records) throws IOException {
        UsageTotals totals =
                new UsageTotals(Steps.of(START_MS, START_MS + minutes * Usage.MINUTE_MS, minutes));
        for (Usage each : records) {
            UsageCodec.decode(new ByteArrayInputStream(UsageCodec.encode(each)), totals);
        }
        return totals.report();
    }

    private static Usage minute(String machine, int minute) {
        Usage usage = new Usage(machine, START_MS + minute * Usage.MINUTE_MS);
        usage.cover(Usage.MINUTE_MS);
        return usage;
    }

    @Test
    void text_namesALeakASlowPageAndARelease() throws IOException {
        List<Usage> records = new ArrayList<>();
        for (int minute : List.of(0, 1, 3)) {
            Usage usage = minute("node1", minute);
            usage.add(WEB, Metric.MEMORY, (minute + 1) * 100_000_000.0);
            usage.add(WEB, Metric.PROCESSOR, 30.0 * 60);
            usage.add(WEB, Metric.STARTS, 0);
            records.add(usage);
        }
        IntStream.range(0, 58)
                .forEach(i -> records.get(1).add(request("/orders/" + i + "?key=secret", 200, 10)));
        records.get(1).add(request("https://shop.example/report", 504, 3_000));
        records.get(1).add(request("/socket", 101, 900_000));
        records.get(2)
                .add(new Mark(START_MS + 190_000, Mark.Kind.FAILED_RELEASE, "web", "it\033 exits"));

        assertThat(UsageText.of(report(4, records)))
                .isEqualTo(
                        """
                        From 11-02 00:00 to 11-02 00:04 (UTC). Each bar is 60 s.

                        web                       R
                          processor     node1  ██ █  up to 30 %, at 11-02 00:00
                          memory        node1  ▃▅ █  up to 381.5 MiB, at 11-02 00:03
                          requests             ▁█ ▁  up to 1/s, at 11-02 00:01
                          errors               ▁█ ▁  1 in all, most at 11-02 00:01
                          duration p50          █    up to 10 ms, at 11-02 00:01
                          duration p95          █    up to 10 ms, at 11-02 00:01
                          duration p99          █    up to 3150 ms, at 11-02 00:01

                        web had 60 request(s) and 1 error(s). Its slowest and most failing pages:
                          PAGE           REQUESTS  ERRORS  MEAN     LONGEST
                          GET /report    1         1       3000 ms  3000 ms
                          GET /orders/*  58        0       10 ms    10 ms

                        events
                          11-02 00:03  R  a release of web failed: it exits
                        """);
    }

    @Test
    void percentiles_ofSeveralBalancers_areWithinATwentiethOfTheTrueOnes() throws IOException {
        Random random = new Random(1);
        List<Usage> records = List.of(minute("node1", 0), minute("node2", 0));
        List<Long> durations = new ArrayList<>();
        for (int i = 0; i < 10_000; i++) {
            durations.add((long) Math.exp(random.nextGaussian(4 + i % 2, 1.5)));
            records.get(i % 2).add(request("/", 200, durations.getLast()));
        }
        Collections.sort(durations);

        assertThat(report(1, records).series())
                .filteredOn(series -> series.metric() == Metric.DURATION_P99)
                .singleElement()
                .satisfies(series ->
                        assertThat(series.values().getFirst())
                                .isBetween(
                                        0.945 * durations.get(9_899),
                                        1.055 * durations.get(9_899)));
    }

    @Test
    void manyPaths_takeBoundedSpace_andHideNeitherTheSlowNorTheFailingOne() throws IOException {
        Usage usage = minute("node1", 0);
        usage.add(request("/slow", 200, 900));
        usage.add(request("/broken", 500, 0));
        for (int i = 0; i < 20_000; i++) {
            usage.add(request("/p" + Integer.toString(i, 36), 404, 1));
        }

        UsageReport.Traffic traffic = report(1, List.of(usage)).traffic().getFirst();

        assertThat(UsageCodec.encode(usage)).hasSizeLessThan(500);
        assertThat(traffic.count()).isEqualTo(20_002);
        assertThat(traffic.slowest().getFirst().name()).isEqualTo("GET /slow");
        assertThat(traffic.failing()).map(Page::name).containsExactly("GET /broken");
    }

    @Test
    void lineOfAnotherFormat_isNoRequest() {
        String line = "web/a 192.0.2.1 \"GET /a b HTTP/1.1\" -1 0 -1 ms";
        assertThat(LoggedRequest.parse(line))
                .contains(new LoggedRequest("web", "GET /a b HTTP/1.1", -1, 0));
        for (int length = 0; length < line.length(); length++) {
            assertThat(LoggedRequest.parse(line.substring(0, length))).isEmpty();
        }
        assertThat(List.of(" ms", "a/ \"\" 1 2 ms", "a/ \"\" x 1 2 ms", "\"a/\" 1 1 2 ms"))
                .allSatisfy(other -> assertThat(LoggedRequest.parse(other)).isEmpty());
    }

    @Test
    void steps_areWholeHoursForLongPeriods_andCoverThem() {
        for (long minutes : List.of(1L, 59L, 1_440L, 3_001L, 43_200L)) {
            long toMs = START_MS + 12_345;
            Steps steps = Steps.of(toMs - minutes * Usage.MINUTE_MS, toMs, 240);

            assertThat(steps.includes(toMs - minutes * Usage.MINUTE_MS) && steps.includes(toMs))
                    .isTrue();
            assertThat(steps.points()).isLessThanOrEqualTo(241);
            assertThat(steps.hasWholeHours()).isEqualTo(minutes > 3_000);
        }
    }

    @Test
    void storedPositions_ofTheConstants_doNotChange() {
        assertThat(
                        Stream.of(
                                        Metric.values(),
                                        Part.Kind.values(),
                                        Mark.Kind.values(),
                                        Span.State.values())
                                .map(Arrays::toString))
                .containsExactly(
                        "[PROCESSOR, MEMORY_USED, MEMORY, SWAP, DISK_WAIT, DISK_USED, RECEIVED, SENT, MEMORY_KILLS, STARTS, CONNECTIONS, OPERATIONS, LAG, SIZE, REQUESTS, ERRORS, DURATION_P50, DURATION_P95, DURATION_P99]",
                        "[APPLICATION, WORKER, DATABASE, MACHINE, DISK]",
                        "[RELEASE, FAILED_RELEASE, PRIMARY, MACHINE_LOST, MACHINE_BACK, MAINTENANCE, ALARM, REQUESTS_MISSED]",
                        "[NO_QUORUM, UP, DOWN, PLANNED]");
    }
}
