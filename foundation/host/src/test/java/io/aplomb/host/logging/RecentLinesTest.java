package io.aplomb.host.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecentLinesTest {

    @Test
    void lines_areKeptWithoutTimeUpToABound() {
        var context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        var appender = new RecentLines.BufferAppender();
        appender.setContext(context);
        appender.start();
        var log = context.getLogger("aplomb.recent");
        log.addAppender(appender);
        for (int i = 0; i < RecentLines.CAPACITY + 10; i++) {
            log.info("line {}", i);
        }
        List<LogLine> own =
                RecentLines.all().stream().filter(line -> line.text().contains("recent")).toList();
        assertThat(RecentLines.all()).hasSize(RecentLines.CAPACITY);
        assertThat(own.getLast().text())
                .isEqualTo("INFO  aplomb.recent: line " + (RecentLines.CAPACITY + 9));
        assertThat(own.getLast().atMs()).isGreaterThan(0);
    }

    @Test
    void severalProcesses_areMergedByTime() {
        assertThat(
                        LogLine.merged(
                                List.of(
                                        List.of(new LogLine(1, "a"), new LogLine(4, "d")),
                                        List.of(new LogLine(2, "b"), new LogLine(3, "c"))),
                                3))
                .extracting(LogLine::text)
                .containsExactly("b", "c", "d");
    }
}
