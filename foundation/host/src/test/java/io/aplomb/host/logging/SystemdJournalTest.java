package io.aplomb.host.logging;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class SystemdJournalTest {
    private static final String ENTRY =
            """
            {"_PID":"4242","_COMM":"haproxy","PRIORITY":"6","__REALTIME_TIMESTAMP":"1800000000123456",\
            "MESSAGE":"2027-01-15 08:00:00.120 WARN  aplomb.proxy: server down"}\
            """;

    @Test
    void entry_hasTheJournalTimeAndTheProcess() {
        assertThat(SystemdJournal.line(ENTRY, Set.of()))
                .contains(
                        new LogLine(
                                1_800_000_000_123L,
                                "haproxy[4242] WARN  aplomb.proxy: server down"));
    }

    @Test
    void entry_ofAnExcludedProcess_isSkipped() {
        assertThat(SystemdJournal.line(ENTRY, Set.of(4242L))).isEmpty();
    }

    @Test
    void message_asByteArray_isDecoded() {
        assertThat(
                        SystemdJournal.line(
                                "{\"_PID\":\"1\",\"_COMM\":\"aplomb\",\"MESSAGE\":[99,97,102,-23],"
                                        + "\"__REALTIME_TIMESTAMP\":\"1000\"}",
                                Set.of()))
                .contains(new LogLine(1, "aplomb[1] café"));
    }

    @Test
    void malformedLines_areSkipped() {
        assertThat(SystemdJournal.line("-- No entries --", Set.of())).isEmpty();
        assertThat(SystemdJournal.line("{}", Set.of())).isEmpty();
    }
}
