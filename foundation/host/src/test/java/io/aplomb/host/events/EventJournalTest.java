package io.aplomb.host.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.event.Event;
import io.aplomb.api.event.EventKind;
import io.aplomb.api.event.Figure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventJournalTest {

    @TempDir private Path folder;

    private EventJournal open(String component) {
        Map<String, String> environment =
                Map.of(EventFolder.VARIABLE, folder.toString(), "APLOMB_NODE", "lb1");
        return EventJournal.open(environment, component);
    }

    private List<Event> read() throws IOException {
        return EventHistory.read(List.of(folder));
    }

    @Test
    void events_areReadAsTheyWereTold() throws IOException {
        try (EventJournal journal = open("vrrp")) {
            journal.tell(
                    EventKind.MASTER_LOST,
                    "VI_1",
                    "10.0.0.1 \"é\"\n",
                    Map.of(Figure.SILENT_MS, 310L));
        }
        assertThat(read())
                .singleElement()
                .satisfies(
                        event -> {
                            assertThat(event.node()).isEqualTo("lb1");
                            assertThat(event.component()).isEqualTo("vrrp");
                            assertThat(event.kind()).isEqualTo(EventKind.MASTER_LOST);
                            assertThat(event.subject()).isEqualTo("VI_1");
                            assertThat(event.text()).isEqualTo("10.0.0.1 \"é\"\n");
                            assertThat(event.figures()).isEqualTo(Map.of(Figure.SILENT_MS, 310L));
                            assertThat(event.at().boot()).isNotEmpty();
                            assertThat(event.at().monotonicNs()).isLessThan(System.nanoTime());
                        });
    }

    @Test
    void processes_ofOneSort_haveFilesOfTheirOwn() throws IOException {
        try (EventJournal one = open("proxy");
                EventJournal other = open("proxy")) {
            one.tell(EventKind.PROCESS_STARTED, "one", "");
            other.tell(EventKind.PROCESS_STARTED, "other", "");
        }
        assertThat(read()).extracting(Event::subject).containsExactlyInAnyOrder("one", "other");
        try (EventJournal next = open("proxy")) {
            next.tell(EventKind.PROCESS_STARTED, "next", "");
        }
        assertThat(folder.resolve("proxy-3.lock")).as("the first files are free").doesNotExist();
        assertThat(read()).hasSize(3);
    }

    @Test
    void files_areBoundedAndKeepTheNewest() throws IOException {
        String text = "x".repeat(10_000);
        int told = 0;
        while (told < 3 * EventFile.MAX_BYTES / text.length()) {
            try (EventJournal journal = open("proxy")) {
                for (int i = 0; i < 50; i++) {
                    journal.tell(EventKind.SERVER_DOWN, Integer.toString(told++), text);
                }
            }
        }
        long bytes = 0;
        try (var files = Files.newDirectoryStream(folder)) {
            for (Path file : files) {
                bytes += Files.size(file);
            }
        }
        assertThat(bytes).isLessThan(2 * EventFile.MAX_BYTES + 2 * text.length());
        assertThat(read())
                .extracting(Event::subject)
                .contains(Integer.toString(told - 1), Integer.toString(told - 50))
                .doesNotContain("0");
    }

    @Test
    void line_thatIsNoEvent_isLeftOut() throws IOException {
        try (EventJournal journal = open("proxy")) {
            journal.tell(EventKind.SERVER_DOWN, "app/web1", "");
        }
        Path file = folder.resolve("proxy.1" + EventFile.ENDING);
        String newer = Files.readString(file).replace("server-down", "server-is-older");
        String cut = newer.substring(0, newer.length() / 2);
        Path _ = Files.writeString(file, newer + "{}\n[]\n7\n\n" + cut, StandardOpenOption.APPEND);
        assertThat(read()).hasSize(1);
    }

    @Test
    void folder_thatCannotBeHad_isNoReasonToFail() throws IOException {
        Path file = Files.createFile(folder.resolve("file"));
        for (String place : List.of(file.resolve("below").toString(), "off")) {
            Map<String, String> environment = Map.of(EventFolder.VARIABLE, place);
            try (EventJournal journal = EventJournal.open(environment, "proxy")) {
                journal.tell(EventKind.SERVER_DOWN, "app/web1", "");
            }
        }
        assertThat(read()).isEmpty();
    }
}
