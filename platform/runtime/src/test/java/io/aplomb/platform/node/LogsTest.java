package io.aplomb.platform.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.host.process.SystemPrograms;
import io.aplomb.platform.compile.LogFiles;
import io.aplomb.testkit.SlowTest;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogsTest {
    private static final LogQuery ALL = new LogQuery("web", "", 0, 100);
    @TempDir private Path directory;

    private final List<Long> heardUs = new ArrayList<>();
    private int overruns;

    private LogArchive archive() {
        return new LogArchive(directory.resolve("archive"));
    }

    private AccessLog accessLog(Path ring) throws IOException {
        Logs.Listener listener =
                new Logs.Listener() {
                    @Override
                    public void request(LogLine line) {
                        heardUs.add(line.timeUs());
                    }

                    @Override
                    public void missedRequests() {
                        overruns++;
                    }
                };
        return new AccessLog(
                ring, Files.createDirectories(directory.resolve("copy")), archive(), listener);
    }

    private List<LogLine> requests(Path ring) throws IOException {
        try (AccessLog log = accessLog(ring)) {
            int _ = log.follow(0);
            return log.read(ALL);
        }
    }

    private Path append(String name, String text) throws IOException {
        return Files.writeString(
                directory.resolve(name),
                text,
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    @Test
    void lines_areMergedByTime_andAppearOnceWhenComplete() throws Exception {
        try (OutputLogs logs = new OutputLogs(directory, archive(), _ -> "/up")) {
            append("web.server.log", "one\nthr");
            append("web2.server.log", "other\n");
            long seenUs = logs.read(ALL).getLast().timeUs();
            append("web.build.log", "two\n");
            append("web.server.log", "ee\n");

            assertThat(logs.read(ALL)).map(LogLine::text).containsExactly("one", "two", "three");
            assertThat(logs.read(new LogQuery("web", "server", seenUs, 100)))
                    .map(LogLine::text)
                    .containsExactly("three");
        }
    }

    @SlowTest
    @Test
    void rotation_losesNoLine_whileTheProgramWrites() throws Exception {
        int count = 30_000;
        try (OutputLogs logs = new OutputLogs(directory, archive(), _ -> "/up");
                var out = new FileOutputStream(append("web.server.log", "").toFile(), true)) {
            logs.start();
            for (int i = 0; i < count || archive().segments().size() < 2; i++) {
                out.write((i + " " + "x".repeat(999) + "\n").getBytes(StandardCharsets.UTF_8));
                LockSupport.parkNanos(1);
            }
            out.write("end\n".getBytes(StandardCharsets.UTF_8));
            assertThat(logs.read(ALL))
                    .hasSize(100)
                    .last()
                    .extracting(LogLine::text)
                    .isEqualTo("end");
        }
        List<Integer> numbers = new ArrayList<>();
        Predicate<String> collect =
                text -> !text.equals("end") && !numbers.add(Integer.parseInt(text.split(" ")[0]));
        NewestLines found = new NewestLines(ALL, collect);
        new OutputFile(directory.resolve("web.server.log")).read("", found);
        for (LogArchive.Segment each : archive().segments()) {
            each.read("", found);
        }

        assertThat(numbers.stream().sorted().toList())
                .hasSizeGreaterThanOrEqualTo(count)
                .isEqualTo(IntStream.range(0, numbers.size()).boxed().toList());
    }

    @Test
    void lines_stayFourteenDays_alsoThoseOfARenamedFile() throws Exception {
        long dayUs = LogArchive.MAX_WAIT_US;
        OutputFile file = new OutputFile(append("web.server.log", "first\nsec"));
        file.update(dayUs, archive(), () -> _ -> true);
        append("web.server.log", "ond\n");
        file.update(3 * dayUs, archive(), () -> _ -> true);
        append("web.server.log", "third\n");
        Files.move(file.path(), directory.resolve("web.server.log.1"));
        append("web.server.log", "fourth\n");
        file.update(10 * dayUs, archive(), () -> _ -> true);

        try (OutputLogs logs = new OutputLogs(directory, archive(), _ -> "/up")) {
            NewestLines early = new NewestLines(ALL, _ -> true);
            archive().segments().getLast().read("", early);
            assertThat(early.result()).map(LogLine::text).containsExactly("first", "second");
            archive().expire(18 * dayUs);
            assertThat(logs.read(ALL)).map(LogLine::text).containsExactly("third", "fourth");
        }
    }

    @Test
    void archive_getsNoSuccessfulCheckOfAServer() throws Exception {
        String lines = "\"GET /up HTTP/1.1\" 200 -\n\"GET /up HTTP/1.1\" 500 -\n";
        for (String name : List.of("web.server-8080.log", "web.worker-a.log")) {
            new OutputFile(append(name, lines)).update(1, archive(), () -> _ -> true);
        }
        List<String> archived = new ArrayList<>();
        try (OutputLogs logs = new OutputLogs(directory, archive(), _ -> "/up")) {
            logs.updateAll();
        }
        for (LogArchive.Segment each : archive().segments()) {
            each.read(
                    each.log(),
                    new Window(0, 1),
                    line -> archived.add(line.source() + line.text().substring(18)));
        }

        assertThat(archived)
                .containsExactlyInAnyOrder(
                        "web.server-8080.log 500 -",
                        "web.worker-a.log 200 -",
                        "web.worker-a.log 500 -");
    }

    @Test
    void flood_keepsItsEnd_withANote_andFreesTheDisk() throws Exception {
        Path log = append("web.server.log", ("y".repeat(1_023) + "\n").repeat(40_000) + "last\n");

        try (OutputLogs logs = new OutputLogs(directory, archive(), _ -> "/up")) {
            assertThat(logs.read(ALL)).map(LogLine::text).endsWith("last");
            assertThat(
                            logs.read(
                                    new LogQuery(
                                            "web",
                                            "",
                                            0,
                                            9,
                                            new LogQuery.Filter(
                                                    Long.MAX_VALUE, "dropped", "", 0, ""))))
                    .hasSize(1);
        }
        assertThat(SystemPrograms.run("stat", "-c", "%b", log.toString()).strip())
                .hasSizeLessThan(4);
    }

    @Test
    void fullArchive_givesUpTheOldestLinesOfTheLargestLog() throws IOException {
        archive().add("quiet", sink -> sink.add(new LogLine(1, "", "rare")));
        for (long timeUs = 2; timeUs < 6; timeUs++) {
            LogLine line = new LogLine(timeUs, "", "noise");
            archive().add("noisy", sink -> sink.add(line));
        }

        archive().expire(6, 5 * Files.size(archive().segments().getFirst().path()) / 2);

        assertThat(archive().segments()).map(LogArchive.Segment::lastUs).containsExactly(5L, 1L);
    }

    @Test
    void filter_selectsByTextStatusAndDuration_andHidesOnlySuccessfulChecks() {
        String slow = "web/a 192.0.2.1 \"GET /Report?q=#22 HTTP/1.1\" 504 12 2500 ms";
        String fast = "web/a 192.0.2.1 \"GET /report HTTP/1.1\" 200 504 3 ms";
        List<String> lines =
                List.of(
                        slow,
                        fast,
                        "\"GET /up HTTP/1.1\" 200 -",
                        "GET /up 500 2 ms",
                        "GET /upload 200");
        Function<LogQuery.Filter, List<String>> select =
                filter -> lines.stream().filter(filter.compile()).toList();

        assertThat(select.apply(new LogQuery.Filter(0, "REPORT?", "", 0, "")))
                .containsExactly(slow);
        assertThat(select.apply(new LogQuery.Filter(0, "", "5", 0, ""))).containsExactly(slow);
        assertThat(select.apply(new LogQuery.Filter(0, "", "", 2_500, ""))).containsExactly(slow);
        assertThat(select.apply(new LogQuery.Filter(0, "", "", 0, "/up")))
                .containsExactly(slow, fast, "GET /up 500 2 ms", "GET /upload 200");
    }

    @Test
    void requests_areCopiedOnce_acrossTheRingsEndAndARestart_andAnOverrunIsReported()
            throws IOException {
        byte[] ring = new byte[LogFiles.ACCESS_BYTES];
        Path file = directory.resolve("ring");
        Random random = new Random(1);
        AccessLog log = accessLog(file);
        long written = 0;
        int lines = 0;
        for (int round = 0; round <= 12; round++) {
            for (int i = round == 12 ? 9_000 : random.nextInt(3_000); i > 0; i--) {
                String line =
                        new LogLine(++lines, "", "web/a " + "x".repeat(random.nextInt(2_000)))
                                .stored();
                for (byte each : line.getBytes(StandardCharsets.UTF_8)) {
                    ring[(int) (written++ % ring.length)] = each;
                }
            }
            ring[(int) (written % ring.length)] = 0;
            Files.write(file, Arrays.copyOf(ring, (int) Math.min(ring.length, written + 1)));
            if (round == 7 || round == 12) {
                log.close();
                log = accessLog(file);
            }
            int _ = log.follow(lines);
            assertThat(overruns).isEqualTo(round == 12 ? 1 : 0);
            assertThat(
                            round == 12
                                    || heardUs.equals(
                                            LongStream.rangeClosed(1, lines).boxed().toList()))
                    .as("round %d", round)
                    .isTrue();
        }

        assertThat(heardUs).doesNotHaveDuplicates().endsWith((long) lines);
        assertThat(log.read(new LogQuery("web", "", 0, 2, new LogQuery.Filter(70, "", "", 0, ""))))
                .map(LogLine::timeUs)
                .containsExactly(69L, 70L);
        log.close();
    }

    @Test
    void accessLog_isReadAcrossItsEnd_withoutOtherApplications() throws IOException {
        String head =
                "rapped\n1700000000000004 blog/a other\n\0"
                        + "1700000000000001 web/a overwritten\n";
        String tail = "\n1700000000000003 web.static/a w";
        append("requests.bak", "1700000000000002 web/a former\n\0");
        Path file =
                append(
                        "requests",
                        head
                                + "x".repeat(LogFiles.ACCESS_BYTES - head.length() - tail.length())
                                + tail);

        assertThat(requests(file))
                .map(LogLine::text)
                .containsExactly("web/a former", "web.static/a wrapped");
    }

    @Test
    void controlCharacters_doNotReachTheTerminal() {
        assertThat(new LogLine(0, "", "\033[31mred\033]0;title\007").printable())
                .isEqualTo("red ]0;title");
    }

    @Test
    void accessLog_thatIsALink_isRefused() throws IOException {
        Path link =
                Files.createSymbolicLink(
                        directory.resolve("requests"),
                        append("secret", "1700000000000002 web/a secret\n"));
        assertThatThrownBy(() -> requests(link)).isInstanceOf(IOException.class);
    }
}
