package io.aplomb.monitoring.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.event.EventKind;
import io.aplomb.api.event.Phase;
import io.aplomb.host.events.EventHistory;
import io.aplomb.monitoring.incident.Timeline;
import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Golden tests for recorded and handwritten histories: {@code NAME.jsonl} holds the events, and
 * {@code NAME.en.txt} and {@code NAME.fr.txt} the expected timelines.
 */
class TimelineGoldenTest {

    private static final TimelineMessages ENGLISH = new TimelineMessages(false, ZoneOffset.UTC);
    private static final TimelineMessages FRENCH = new TimelineMessages(true, ZoneOffset.UTC);

    private static Path file(String name) throws URISyntaxException {
        URL url = Objects.requireNonNull(TimelineGoldenTest.class.getResource(name), name);
        return Path.of(url.toURI());
    }

    private static List<Timeline> read(String name) throws IOException, URISyntaxException {
        return Timeline.of(EventHistory.read(List.of(file(name + ".jsonl"))));
    }

    private static String text(List<Timeline> output, TimelineMessages messages, boolean events) {
        return output.stream()
                .map(each -> TimelineText.of(each, messages, events))
                .collect(Collectors.joining("\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"balancers", "switchover", "cluster"})
    void history_matchesTheGoldenFiles(String name) throws Exception {
        List<Timeline> output = read(name);
        assertThat(text(output, ENGLISH, name.equals("cluster")))
                .isEqualTo(Files.readString(file(name + ".en.txt")));
        assertThat(text(output, FRENCH, false)).isEqualTo(Files.readString(file(name + ".fr.txt")));
    }

    @Test
    void worstIncident_isByClientImpact_notByLongestAbsence() throws Exception {
        assertThat(read("unfelt").getFirst().outage().orElseThrow().ms()).hasValue(11_000);
        assertThat(
                        Timelines.worstIncident(
                                List.of(file("unfelt.jsonl"), file("balancers.jsonl")), 0, false))
                .contains("348 ms of downtime");
    }

    @Test
    void json_hasTheTextsOfBothLanguages() throws Exception {
        Timeline output = read("balancers").getFirst();
        String json = TimelineJson.of(List.of(output));
        for (TimelineMessages messages : List.of(ENGLISH, FRENCH)) {
            assertThat(json).contains(messages.impact(output)).contains(messages.summary(output));
            output.steps().forEach(step -> assertThat(json).contains(messages.sentence(step)));
        }
    }

    @Test
    void guide_showsWhatTheProgramPrints() throws Exception {

        String guide = Files.readString(ProjectDirectory.root().resolve("docs/guides/timeline.md"));
        assertThat(guide).contains("```\n" + text(read("balancers"), ENGLISH, false) + "```");
    }

    @Test
    void everyKindAndPhase_hasMessagesInBothLanguages() {
        for (TimelineMessages messages : List.of(ENGLISH, FRENCH)) {
            for (EventKind kind : EventKind.values()) {
                assertThat(messages.format(kind.name(), "subject", "node", "1 ms", "start"))
                        .isNotBlank();
            }
            for (Phase phase : Phase.values()) {
                assertThat(messages.phase(phase)).isNotBlank();
            }
        }
    }

    @Test
    void databaseOfAPlatform_isNamedOnce() {
        assertThat(ENGLISH.format("outage.PRIMARY_LOST", "database", "2 s"))
                .isEqualTo("The database accepted no writes for 2 s.");
        assertThat(ENGLISH.format("SWITCHOVER_STARTED", "database"))
                .isEqualTo("a switchover of the database begins");
        assertThat(FRENCH.format("PRIMARY_LOST", "database"))
                .isEqualTo("la base a perdu son primaire");
        assertThat(ENGLISH.format("PRIMARY_LOST", "shop"))
                .isEqualTo("database shop has lost its primary");
    }

    @Test
    void page_escapesUntrustedText() throws Exception {
        List<Timeline> output = read("switchover");
        String page = TimelineHtml.of(output, FRENCH);
        assertThat(page)
                .startsWith("<!DOCTYPE html>\n<html lang=\"fr\">")
                .contains("prefers-color-scheme:dark", "&lt;b&gt;")
                .doesNotContain("<b>", "http-equiv", "<script", "src=");
        assertThat(TimelineHtml.of(List.of(), ENGLISH)).contains("No incident is known.");
    }
}
