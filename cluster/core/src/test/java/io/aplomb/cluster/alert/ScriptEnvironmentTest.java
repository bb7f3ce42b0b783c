package io.aplomb.cluster.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.aplomb.cluster.alert.AlertEvent.AttributeChanged;
import io.aplomb.cluster.alert.AlertEvent.Fenced;
import io.aplomb.cluster.alert.AlertEvent.OperationFinished;
import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.rules.RuleInput;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Compares the environment of alert scripts with the one that Pacemaker 2.1.5 passed for the same
 * cluster and events.
 */
class ScriptEnvironmentTest {
    private static final long AT_MS = 1_795_298_218_599L;

    private static Element element(String name, Map<String, String> attributes, Element... inside) {
        return Element.of(name, attributes).withChildren(List.of(inside));
    }

    private static Element pairs(String set, String name, String value) {
        return element(
                set,
                Map.of("id", set),
                Element.of("nvpair", Map.of("id", name, "name", name, "value", value)));
    }

    private static Element configuration(Element... insideAlert) {
        return element(
                "configuration",
                Map.of(),
                element(
                        "alerts",
                        Map.of(),
                        element("alert", Map.of("id", "a1", "path", "/alert.sh"), insideAlert)));
    }

    private static List<Recipient> recipients(Element... insideAlert) {
        return Recipients.of(
                configuration(insideAlert),
                RuleInput.at(OffsetDateTime.of(2026, 11, 21, 0, 0, 0, 0, ZoneOffset.UTC)));
    }

    private static Map<String, String> environment(AlertEvent event, Recipient recipient) {
        return ScriptEnvironment.of(
                AlertMessage.of(new AlertRecord(5, AT_MS, event, 0)),
                recipient,
                "2.1.5",
                "text",
                ZoneId.of("UTC"));
    }

    private static Map<String, String> pacemakerVariables(AlertEvent event) {
        Map<String, String> found = new TreeMap<>(environment(event, recipients().getFirst()));
        found.keySet().removeIf(name -> !name.startsWith("CRM_alert_"));
        return found;
    }

    private static final Map<String, String> ALWAYS =
            Map.of(
                    "CRM_alert_node_sequence", "5",
                    "CRM_alert_recipient", "",
                    "CRM_alert_timestamp", "21:56:58.599000",
                    "CRM_alert_timestamp_epoch", "1795298218",
                    "CRM_alert_timestamp_usec", "599000",
                    "CRM_alert_version", "2.1.5");

    private static Map<String, String> with(Map<String, String> more) {
        Map<String, String> all = new TreeMap<>(ALWAYS);
        all.putAll(more);
        return all;
    }

    @Test
    void resourceEvent_hasTheVariablesOfPacemaker() {
        assertThat(
                        pacemakerVariables(
                                new OperationFinished("n2", "d", "monitor", 5000, 7, 0, 0, 0, "")))
                .isEqualTo(
                        with(
                                Map.of(
                                        "CRM_alert_kind", "resource",
                                        "CRM_alert_desc", "not running",
                                        "CRM_alert_exec_time", "0",
                                        "CRM_alert_interval", "5000",
                                        "CRM_alert_node", "n2",
                                        "CRM_alert_rc", "7",
                                        "CRM_alert_rsc", "d",
                                        "CRM_alert_status", "0",
                                        "CRM_alert_target_rc", "0",
                                        "CRM_alert_task", "monitor")));
    }

    @Test
    void operation_timedOut_isDescribedAsTimeout() {
        assertThat(
                        pacemakerVariables(
                                new OperationFinished("n2", "d", "start", 0, 1, 2, 0, 20_000, "")))
                .contains(entry("CRM_alert_desc", "Timed Out"), entry("CRM_alert_status", "2"));
    }

    @Test
    void nodeEvent_hasTheVariablesOfPacemaker() {
        assertThat(pacemakerVariables(AlertCorrelatorTest.lost("n3")))
                .isEqualTo(
                        with(
                                Map.of(
                                        "CRM_alert_kind", "node",
                                        "CRM_alert_desc", "lost",
                                        "CRM_alert_node", "n3",
                                        "CRM_alert_nodeid", "3")));
        assertThat(pacemakerVariables(AlertCorrelatorTest.joined("n3")))
                .containsEntry("CRM_alert_desc", "member");
    }

    @Test
    void fencingEvent_hasTheVariablesOfPacemaker() {
        Fenced fenced = new Fenced("n3", "reboot", "f", "n1", true, true, "", Set.of());

        assertThat(pacemakerVariables(fenced))
                .isEqualTo(
                        with(
                                Map.of(
                                        "CRM_alert_kind", "fencing",
                                        "CRM_alert_desc",
                                                "Operation reboot of n3 by n1 for aplomb@n1: OK",
                                        "CRM_alert_node", "n3",
                                        "CRM_alert_rc", "0",
                                        "CRM_alert_task", "st_notify_fence")));
    }

    @Test
    void attributeEvent_hasTheVariablesOfPacemaker() {
        assertThat(pacemakerVariables(new AttributeChanged("n2", 2, "colour", "green")))
                .isEqualTo(
                        with(
                                Map.of(
                                        "CRM_alert_kind", "attribute",
                                        "CRM_alert_attribute_name", "colour",
                                        "CRM_alert_attribute_value", "green",
                                        "CRM_alert_node", "n2",
                                        "CRM_alert_nodeid", "2")));
    }

    @Test
    void legacyNames_areAlsoSet() {
        assertThat(environment(AlertCorrelatorTest.lost("n3"), recipients().getFirst()))
                .containsEntry("CRM_notify_kind", "node")
                .containsEntry("CRM_notify_recipient", "");
    }

    @Test
    void recipientAttributes_overrideAlertAttributes() {
        List<Recipient> found =
                recipients(
                        pairs("meta_attributes", "timestamp-format", "%F %H:%M:%S.%03N %%N"),
                        pairs("instance_attributes", "colour", "blue"),
                        Element.of("recipient", Map.of("id", "r1", "value", "first")),
                        element(
                                "recipient",
                                Map.of("id", "r2", "value", "second"),
                                pairs("instance_attributes", "colour", "red"),
                                pairs("meta_attributes", "timeout", "15s")));

        assertThat(found).extracting(Recipient::key).containsExactly("a1/r1", "a1/r2");
        assertThat(found).extracting(Recipient::timeoutMs).containsExactly(30_000L, 15_000L);
        assertThat(environment(AlertCorrelatorTest.lost("n3"), found.get(0)))
                .contains(
                        entry("colour", "blue"),
                        entry("CRM_alert_recipient", "first"),
                        entry("CRM_alert_timestamp", "2026-11-21 21:56:58.599 %N"));
        assertThat(environment(AlertCorrelatorTest.lost("n3"), found.get(1)))
                .containsEntry("colour", "red");
    }

    @Test
    void recipients_disabled_areSkippedButKeepTheirKeys() {
        Element off =
                element(
                        "recipient",
                        Map.of("id", "r1", "value", "first"),
                        pairs("meta_attributes", "enabled", "false"));

        assertThat(recipients(off)).isEmpty();
        assertThat(Recipients.keys(configuration(off))).containsExactly("a1/r1");
    }

    @Test
    void filter_matchesPacemaker() {
        AlertEvent attribute = new AttributeChanged("n2", 2, "colour", "green");
        AlertEvent node = AlertCorrelatorTest.lost("n3");

        assertThat(recipients().getFirst().selection().matches(node)).isTrue();
        assertThat(recipients().getFirst().selection().matches(attribute)).isFalse();
        AlertFilter attributes =
                recipients(element("select", Map.of(), element("select_attributes", Map.of())))
                        .getFirst()
                        .selection();
        assertThat(attributes.matches(attribute)).isTrue();
        assertThat(attributes.matches(node)).isFalse();
        AlertFilter one =
                recipients(
                                element(
                                        "select",
                                        Map.of(),
                                        element(
                                                "select_attributes",
                                                Map.of(),
                                                Element.of(
                                                        "attribute", Map.of("name", "standby")))))
                        .getFirst()
                        .selection();
        assertThat(one.matches(attribute)).isFalse();
        assertThat(one.matches(new AttributeChanged("n2", 2, "standby", "on"))).isTrue();
    }
}
