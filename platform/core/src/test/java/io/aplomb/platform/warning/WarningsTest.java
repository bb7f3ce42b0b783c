package io.aplomb.platform.warning;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.aplomb.api.verdict.PlatformProblem;
import io.aplomb.api.verdict.PlatformProblem.Impact;
import io.aplomb.api.verdict.PlatformVerdict;
import io.aplomb.api.verdict.PlatformVerdict.RedundancyState;
import io.aplomb.api.verdict.PlatformVerdict.ServiceState;
import io.aplomb.api.verdict.ProblemKind;
import io.aplomb.testkit.RecordedBytes;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class WarningsTest {
    private static final long HOUR_MS = 3_600_000;
    private static final long DAY_MS = 24 * HOUR_MS;
    private static final long GIB = 1L << 30;
    private static final Optional<PlatformProblem> LOST =
            Optional.of(problem(ProblemKind.MACHINE_OFFLINE, "n2 is offline"));

    private static PlatformProblem problem(ProblemKind kind, String text) {
        return new PlatformProblem(
                Impact.WARNING, kind, List.of(), List.of(), "n2", text, "look", List.of());
    }

    private static PlatformVerdict verdict(PlatformProblem... problems) {
        return new PlatformVerdict(
                ServiceState.SERVING, RedundancyState.REDUNDANT, List.of(problems), List.of());
    }

    /** Returns the distinct warnings of ten days, given the free space at each time. */
    private static Set<Warnings.Warning> watchDisk(LongUnaryOperator freeBytes) {
        Set<Warnings.Warning> all = new LinkedHashSet<>();
        DiskForecast forecast = new DiskForecast();
        Warnings warnings = Warnings.NONE;
        for (long nowMs = 0; nowMs < 10 * DAY_MS; nowMs += 120_000) {
            forecast.add(nowMs, Math.max(0, freeBytes.applyAsLong(nowMs)));
            warnings = warnings.withDisk("/srv", forecast);
            all.addAll(warnings.raised());
        }
        return all;
    }

    @Test
    void disk_thatFillsSteadily_isAnnouncedThreeDaysAhead_andHasAnAlarmOneDayAhead() {
        assertThat(watchDisk(nowMs -> 80 * GIB - nowMs * 10 * GIB / DAY_MS))
                .map(each -> each.kind() + ": " + each.text().replaceAll(";.*(du -xh).*", "; $1"))
                .containsExactly(
                        "disk-filling: /srv will be full in about 72 hours; du -xh",
                        "disk-full-soon: /srv will be full in about 24 hours; du -xh");
    }

    @Test
    void disk_thatSuddenlyFills_hasAnAlarm_untilThatStopsOrItIsUnmounted() {
        DiskForecast forecast = new DiskForecast();
        Warnings warnings = Warnings.NONE;
        for (long nowMs = 0; nowMs <= DAY_MS + 4 * HOUR_MS; nowMs += 120_000) {
            long growingMs = Math.clamp(nowMs - DAY_MS, 0, 2 * HOUR_MS);
            forecast.add(nowMs, 80 * GIB - growingMs * 10 * GIB / HOUR_MS);
            warnings = warnings.withDisk("/srv", forecast);
            if (nowMs == DAY_MS || nowMs == DAY_MS + 4 * HOUR_MS) {
                assertThat(warnings.problems()).isEmpty();
            }
            if (nowMs == DAY_MS + 90 * 60_000) {
                assertThat(Warnings.decode(warnings.encode()).problems())
                        .containsExactly(
                                "/srv will be full within a day at its present rate; run: du -xh --max-depth=3 /srv");
                assertThat(warnings.withMounted(Set.of("/srv")).diskAlarms()).hasSize(1);
                assertThat(warnings.withDisk("/srv", new DiskForecast()))
                        .as("after a restart")
                        .isEqualTo(warnings);
                assertThat(warnings.withMounted(Set.of("/"))).isEqualTo(Warnings.NONE);
            }
        }
        assertThat(warnings).isEqualTo(Warnings.NONE);
    }

    @Test
    void disk_withOneLargeFile_aNightlyDump_orSlowGrowth_isNotAnnounced() {
        assertThat(watchDisk(nowMs -> nowMs < 2 * DAY_MS ? 80 * GIB : 10 * GIB)).isEmpty();
        assertThat(watchDisk(nowMs -> nowMs % DAY_MS > 22 * HOUR_MS ? 5 * GIB : 50 * GIB))
                .isEmpty();
        assertThat(watchDisk(nowMs -> 80 * GIB - nowMs * GIB / DAY_MS)).isEmpty();
    }

    @Test
    void redundancy_isAnnouncedAfterAnUnbrokenHour_andOnlyOnce() {
        Warnings early =
                Warnings.NONE
                        .withRedundancy(LOST, DAY_MS)
                        .withRedundancy(LOST, DAY_MS + HOUR_MS - 1);
        Warnings raised = Warnings.decode(early.encode()).withRedundancy(LOST, DAY_MS + HOUR_MS);

        assertThat(early.raised()).isEmpty();
        assertThat(raised.raised())
                .map(Warnings.Warning::text)
                .containsExactly("n2 is offline; run: aplomb machine replace n2");
        assertThat(
                        raised.withRedundancy(
                                Optional.of(problem(ProblemKind.CLUSTER, "other")), 2 * DAY_MS))
                .isEqualTo(Warnings.decode(raised.encode()));
        assertThat(raised.withRedundancy(Optional.empty(), 2 * DAY_MS)).isEqualTo(Warnings.NONE);
    }

    @Test
    void certificate_isAnnouncedOnce_untilItIsRenewed() {
        assertThat(Warnings.NONE.withCertificates(verdict(LOST.get()))).isEqualTo(Warnings.NONE);
        Warnings raised =
                Warnings.NONE.withCertificates(
                        verdict(problem(ProblemKind.CERTIFICATE_EXPIRES, "soon")));

        assertThat(raised.raised()).map(Warnings.Warning::text).containsExactly("soon; run: look");
        assertThat(
                        raised.withCertificates(
                                verdict(problem(ProblemKind.CERTIFICATE_EXPIRED, "late"))))
                .isEqualTo(raised);
        assertThat(raised.withCertificates(verdict())).isEqualTo(Warnings.NONE);
    }

    @Test
    void storedForm_keepsItsRecordedBytes() throws IOException {
        RecordedBytes.assertMessagesPinned(
                "platform/core/src/test/resources/io/aplomb/platform/warning/warnings.hex",
                List.of(
                        new Warnings(
                                List.of(new Warnings.Warning("disk-filling", "/srv", "soon")), 7)),
                each -> each.encode().toByteArray(),
                bytes -> Warnings.decode(ByteString.copyFrom(bytes)));
    }
}
