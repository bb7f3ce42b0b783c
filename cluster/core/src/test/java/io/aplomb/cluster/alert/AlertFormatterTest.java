package io.aplomb.cluster.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.notify.Notification.Status;
import io.aplomb.cluster.alert.AlertEvent.ActiveResource;
import io.aplomb.cluster.alert.AlertEvent.IncidentOutcome;
import io.aplomb.cluster.alert.AlertEvent.IncidentTransition;
import io.aplomb.cluster.explain.Language;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the human-readable text of alert messages. */
class AlertFormatterTest {
    private static final AlertFormatter ENGLISH =
            new AlertFormatter(Language.ENGLISH, ZoneId.of("UTC"));
    private static final AlertFormatter FRENCH =
            new AlertFormatter(Language.FRENCH, ZoneId.of("UTC"));
    private static final AlertRecord CAUSE =
            new AlertRecord(
                    42,
                    1_795_298_218_599L,
                    AlertCorrelatorTest.lost(
                            "n3", new ActiveResource("vip", false), new ActiveResource("db", true)),
                    42);
    private static final AlertMessage ALARM = AlertMessage.of(CAUSE);
    private static final AlertMessage RESTORED =
            new AlertMessage(
                    Status.RESTORED,
                    42,
                    List.of(
                            new AlertRecord(
                                    43,
                                    CAUSE.atMs() + 400,
                                    AlertCorrelatorTest.done("vip", "start", "n1"),
                                    42),
                            new AlertRecord(
                                    44,
                                    CAUSE.atMs() + 412,
                                    new IncidentTransition(
                                            IncidentOutcome.RESTORED,
                                            Incident.Kind.NODE,
                                            "n3",
                                            CAUSE.atMs()),
                                    42)));

    @Test
    void alarm_inEnglish() {
        assertThat(ENGLISH.subject(ALARM))
                .isEqualTo("ALARM: node n3 is lost (it is not responding)");
        assertThat(ENGLISH.text(ALARM, "shop", "n1"))
                .isEqualTo(
                        """
                        2026-11-21
                        21:56:58.599  node n3 is lost (it is not responding)

                        Resources that ran only on this node: db (promoted), vip

                        Incident 42. Cluster shop, reported by n1.
                        """);
    }

    @Test
    void restored_inEnglish() {
        assertThat(ENGLISH.subject(RESTORED))
                .isEqualTo(
                        "restored: all resources that ran only on n3 are running elsewhere, after 0.412 s");
        assertThat(ENGLISH.text(RESTORED, "shop", "n1"))
                .contains("21:56:58.999  vip: start on n1 done in 20 ms\n");
    }

    @Test
    void alarm_inFrench() {
        assertThat(FRENCH.subject(ALARM))
                .isEqualTo("ALERTE : le nœud n3 est perdu (il ne répond pas)");
        assertThat(FRENCH.text(ALARM, "shop", "n1"))
                .contains("Ressources actives uniquement sur ce nœud : db (promue), vip")
                .contains("Cluster shop, signalé par n1.");
        assertThat(FRENCH.subject(RESTORED)).contains("après 0,412 s");
    }

    @Test
    void notice_withSeveralEvents_showsCount() {
        AlertRecord one = new AlertRecord(1, 0, AlertCorrelatorTest.done("vip", "stop", "n1"), 0);
        AlertRecord two = new AlertRecord(2, 0, AlertCorrelatorTest.done("vip", "start", "n2"), 0);

        assertThat(ENGLISH.subject(new AlertMessage(Status.NOTICE, 0, List.of(one, two))))
                .isEqualTo("notice: vip: stop on n1 done in 20 ms (and 1 more)");
    }

    @Test
    void failure_showsResult() {
        AlertRecord failure =
                new AlertRecord(
                        1, 0, AlertCorrelatorTest.failed("vip", "monitor", 10_000, "n1"), 1);

        assertThat(ENGLISH.line(failure)).isEqualTo("vip: monitor on n1 failed: not running");
        assertThat(FRENCH.line(failure)).isEqualTo("vip : monitor sur n1 en échec : not running");
    }

    @Test
    void language_isEnglishUnlessFrenchIsAskedFor() {
        assertThat(AlertFormatter.language("fr_FR")).isEqualTo(Language.FRENCH);
        assertThat(AlertFormatter.language("de")).isEqualTo(Language.ENGLISH);
    }
}
