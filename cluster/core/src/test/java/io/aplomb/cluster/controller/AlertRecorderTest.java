package io.aplomb.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.aplomb.cluster.alert.AlertEvent;
import io.aplomb.cluster.alert.AlertFormatter;
import io.aplomb.cluster.alert.AlertRecord;
import io.aplomb.cluster.alert.EventFields;
import io.aplomb.cluster.model.Element;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Tests the alert events derived from committed commands. */
class AlertRecorderTest {
    private static final AgentName DUMMY = new AgentName("ocf", "pacemaker", "Dummy");

    private ClusterState state =
            ClusterState.initial(
                    new Membership("shop", "id", 1, List.of(member("n1", 1), member("n2", 2))));
    private int call;

    private static Member member(String name, int number) {
        return new Member(name, number, "u", Member.Kind.VOTER, List.of("10.0.0.1"), 1, 2);
    }

    private void apply(Command command) {
        StateMachine.Applied applied = StateMachine.apply(state, command, 700);
        assertThat(applied.reply()).isInstanceOf(Reply.Accepted.class);
        state = applied.state();
    }

    private void configure(Element... sections) {
        Element configuration = state.configuration();
        for (Element section : sections) {
            configuration = configuration.withChanged(section.name(), _ -> section);
        }
        apply(new Command.ReplaceConfiguration(configuration, null, "me", "words", 1000));
    }

    private static Element alerts() {
        return Element.of("alerts")
                .withChild(Element.of("alert").with("id", "a").with("path", "/script"));
    }

    private static Element primitive(String id) {
        return Element.of("primitive")
                .with("id", id)
                .with("class", "ocf")
                .with("provider", "pacemaker")
                .with("type", "Dummy");
    }

    private void up(String node, String incarnation) {
        apply(new Command.NodeUp(node, incarnation, Map.of(), 2000));
    }

    private OperationResult result(String resource, String operation, int interval, int rc) {
        int expected = operation.equals("monitor") && interval == 0 ? 7 : 0;
        OperationRequest request =
                new OperationRequest(
                        1, 1, ++call, resource, DUMMY, operation, interval, 20_000, 0, Map.of(),
                        expected, "digest");
        return new OperationResult(request, call, rc, OperationResult.Status.DONE, "", 0, 20, 2, 2);
    }

    private void record(String node, OperationResult... results) {
        NodeSession session = Objects.requireNonNull(state.session(node));
        apply(
                new Command.RecordResults(
                        node, session.number(), session.lastResult() + 1, List.of(results), 3000));
    }

    @Test
    void resourceNotice_isAlertedOnce_althoughItsCommandIsRepeated() {
        configure(alerts());
        Command command =
                new Command.SetResourceState(
                        "app",
                        new ResourceState(1, ByteString.EMPTY, "n1", true, List.of()),
                        List.of(
                                new AlertEvent.ResourceNotice(
                                        "app", "n1", "alone", "n2 is offline")));

        apply(command);
        state = StateMachine.apply(state, command, 800).state();

        assertThat(events()).filteredOn(each -> "alone".equals(each.get("task"))).hasSize(1);
        assertThat(new AlertFormatter(AlertFormatter.language("en"), ZoneOffset.UTC).line(newest()))
                .isEqualTo(
                        "app on n1: the primary has the only copy of new writes (n2 is offline)");
    }

    private List<Map<String, String>> events() {
        return state.alertLog().pending().stream()
                .map(news -> EventFields.of(news.event()))
                .toList();
    }

    private AlertRecord newest() {
        return state.alertLog().pending().getLast();
    }

    @Test
    void withoutAlerts_nothingIsRecorded() {
        up("n1", "i1");

        assertThat(state.alertLog()).isEqualTo(io.aplomb.cluster.alert.AlertLog.EMPTY);
    }

    @Test
    void nodes_joiningAndLeaving_areRecordedWithCommandTime() {
        configure(alerts());
        up("n1", "i1");
        assertThat(newest().atMs()).isEqualTo(2000);
        apply(new Command.NodeDown("n1", 1, false, "gone", 2500));

        assertThat(events()).extracting(each -> each.get("desc")).containsExactly("member", "lost");
        assertThat(newest().isCause()).isTrue();
        assertThat(newest().atMs()).isEqualTo(2500);
    }

    @Test
    void node_restartedBeforeLossWasDetected_isRecordedAsLost() {
        configure(alerts());
        up("n1", "i1");
        up("n1", "i2");
        up("n1", "i2");

        assertThat(events())
                .extracting(each -> each.get("desc"))
                .containsExactly("member", "lost", "member", "recovered");
    }

    @Test
    void resources_onlyOnLostNode_areMissing() {
        configure(
                alerts(),
                Element.of("resources")
                        .withChild(primitive("vip"))
                        .withChild(primitive("web"))
                        .withChild(primitive("everywhere"))
                        .withChild(primitive("never")));
        up("n1", "i1");
        up("n2", "i2");
        record(
                "n2",
                result("vip", "start", 0, 0),
                result("web", "start", 0, 0),
                result("web", "promote", 0, 0),
                result("everywhere", "start", 0, 0),
                result("never", "monitor", 0, 7));
        record("n1", result("everywhere", "start", 0, 0));
        apply(new Command.NodeDown("n2", 1, false, "gone", 2500));

        assertThat(((AlertEvent.NodeChanged) newest().event()).exclusiveResources())
                .containsExactlyInAnyOrder(
                        new AlertEvent.ActiveResource("vip", false),
                        new AlertEvent.ActiveResource("web", true));
    }

    @Test
    void results_areRecordedOnce() {
        configure(alerts(), Element.of("resources").withChild(primitive("vip")));
        up("n1", "i1");
        OperationResult start = result("vip", "start", 0, 0);
        record("n1", start);
        apply(
                new Command.RecordResults(
                        "n1", 1, 1, List.of(start, result("vip", "monitor", 10_000, 0)), 3000));

        assertThat(events())
                .extracting(each -> each.get("task"))
                .containsExactly(null, "start", "monitor");
    }

    @Test
    void failure_startsIncident_thatIncludesFailCounts() {
        configure(alerts(), Element.of("resources").withChild(primitive("vip")));
        up("n1", "i1");
        record("n1", result("vip", "monitor", 10_000, 7));
        long cause =
                state.alertLog().pending().stream()
                        .filter(AlertRecord::isCause)
                        .findFirst()
                        .orElseThrow()
                        .number();

        assertThat(newest().event()).isInstanceOf(AlertEvent.AttributeChanged.class);
        assertThat(newest().incident()).isEqualTo(cause);
    }

    @Test
    void request_withoutResult_isRecordedAsTimeout() {
        configure(alerts(), Element.of("resources").withChild(primitive("vip")));
        up("n1", "i1");
        OperationRequest request = result("vip", "start", 0, 0).request();
        apply(new Command.BecomeLeader("n1", 1));
        apply(
                new Command.DispatchOperations(
                        1, List.of(new PendingRequest("n1", 1, request, 2500))));
        apply(new Command.ExpireOperation("n1", request, 2900));

        assertThat(events()).anyMatch(each -> "Timed Out".equals(each.get("desc")));
    }

    @Test
    void leaseExpiry_isRecordedAsLoss_notAsFencing() {
        configure(alerts());
        up("n2", "i2");
        apply(new Command.NodeDown("n2", 1, false, "gone", 2500));
        apply(
                new Command.RecordFencing(
                        new FencingRecord("n2", "off", FencingRecord.LEASE, "n1", true, 2600, ""),
                        1));

        assertThat(events()).extracting(each -> each.get("kind")).containsExactly("node", "node");
    }

    @Test
    void fencing_ofOnlineNode_isRootCauseOfItsLoss() {
        configure(alerts());
        up("n2", "i2");
        apply(
                new Command.RecordFencing(
                        new FencingRecord("n2", "off", "power", "n1", true, 2600, ""), 1));

        assertThat(events())
                .extracting(each -> each.get("kind"))
                .containsExactly("node", "fencing", "node");
        assertThat(newest().incident()).isEqualTo(2);
    }

    @Test
    void nodeAttributes_addedChangedOrRemoved_areRecorded() {
        configure(alerts());
        up("n1", "i1");
        apply(new Command.SetAttribute("n1", "colour", "red"));
        apply(new Command.SetAttribute("n1", "colour", "red"));
        apply(new Command.SetAttribute("n1", "colour", null));

        assertThat(events())
                .extracting(each -> each.get("attribute_value"))
                .containsExactly(null, "red", "");
        assertThat(newest().atMs()).as("that of the entry in the log").isEqualTo(700);
    }

    @Test
    void node_thatStoppedItsResources_isLost_unlessShutdownWasRequested() {
        configure(alerts());
        up("n1", "i1");
        up("n2", "i2");
        apply(new Command.RequestShutdown("n1", 2400));
        apply(new Command.NodeDown("n1", 1, true, "it shut down cleanly", 2500));
        assertThat(newest().isCause()).isFalse();

        apply(new Command.NodeDown("n2", 1, true, "its lease expired", 2500));
        assertThat(newest().isCause()).isTrue();
    }

    @Test
    void deliveredRecords_arePruned_andRemovingAlertsClearsLog() {
        configure(alerts());
        up("n1", "i1");
        apply(new Command.AlertsDelivered(Map.of("a", 1L)));
        assertThat(state.alertLog().pending()).isEmpty();
        apply(new Command.NodeDown("n1", 1, false, "gone", 2500));
        assertThat(state.alertLog().open()).hasSize(1);

        configure(Element.of("alerts"));

        assertThat(state.alertLog().hasRecipients()).isFalse();
        assertThat(state.alertLog().pending()).isEmpty();
        assertThat(state.alertLog().open()).isEmpty();
    }

    @Test
    void configurationVersion_isNotChangedByDelivery() {
        configure(alerts());
        up("n1", "i1");
        Element before = state.cib();

        apply(new Command.AlertsDelivered(Map.of("a", 1L)));

        assertThat(state.cib()).isSameAs(before);
    }

    @Test
    void dependencies_comeFromGroupsOrderingsAndColocations() {
        configure(
                Element.of("resources")
                        .withChild(
                                Element.of("group")
                                        .with("id", "g")
                                        .withChild(primitive("vip"))
                                        .withChild(primitive("web")))
                        .withChild(primitive("db"))
                        .withChild(
                                Element.of("clone")
                                        .with("id", "fs-clone")
                                        .withChild(primitive("fs")))
                        .withChild(primitive("batch")),
                Element.of("constraints")
                        .withChild(
                                Element.of("rsc_order")
                                        .with("id", "o")
                                        .with("first", "db")
                                        .with("then", "g"))
                        .withChild(
                                Element.of("rsc_order")
                                        .with("id", "o2")
                                        .with("first", "web")
                                        .with("then", "batch")
                                        .with("kind", "Optional"))
                        .withChild(
                                Element.of("rsc_order")
                                        .with("id", "o3")
                                        .withChild(
                                                Element.of("resource_set")
                                                        .with("id", "s")
                                                        .withChild(
                                                                Element.of("resource_ref")
                                                                        .with("id", "fs-clone"))
                                                        .withChild(
                                                                Element.of("resource_ref")
                                                                        .with("id", "db"))))
                        .withChild(
                                Element.of("rsc_colocation")
                                        .with("id", "c")
                                        .with("rsc", "batch")
                                        .with("with-rsc", "vip")
                                        .with("score", "INFINITY")));
        ReplicatedCorrelationContext context = new ReplicatedCorrelationContext(state);

        assertThat(context.dependencies("web")).containsExactlyInAnyOrder("vip", "db", "fs");
        assertThat(context.dependencies("vip")).containsExactlyInAnyOrder("db", "fs");
        assertThat(context.dependencies("db")).containsExactly("fs");
        assertThat(context.dependencies("batch")).containsExactlyInAnyOrder("vip", "db", "fs");
        assertThat(context.dependencies("fs:1")).isEmpty();
    }

    private static Element set(String id, String... names) {
        Element set = Element.of("resource_set").with("id", id);
        for (String name : names) {
            set = set.withChild(Element.of("resource_ref").with("id", name));
        }
        return set;
    }

    @Test
    void dependencies_ofColocationSets_matchScheduler() {
        configure(
                Element.of("resources")
                        .withChild(primitive("a"))
                        .withChild(primitive("b"))
                        .withChild(primitive("c"))
                        .withChild(primitive("d")),
                Element.of("constraints")
                        .withChild(
                                Element.of("rsc_colocation")
                                        .with("id", "c1")
                                        .with("score", "INFINITY")
                                        .withChild(set("s1", "a", "b"))
                                        .withChild(set("s2", "c").with("sequential", "false")))
                        .withChild(
                                Element.of("rsc_colocation")
                                        .with("id", "c2")
                                        .with("score", "100")
                                        .withChild(set("s3", "d", "a"))));
        ReplicatedCorrelationContext context = new ReplicatedCorrelationContext(state);

        assertThat(context.dependencies("b")).containsExactlyInAnyOrder("a", "c");
        assertThat(context.dependencies("a")).containsExactly("c");
        assertThat(context.dependencies("c")).isEmpty();
        assertThat(context.dependencies("d")).isEmpty();
    }

    @Test
    void shouldRun_isTrueIfConfiguredAndNotStopped() {
        Element stopped =
                Element.of("meta_attributes")
                        .with("id", "m")
                        .withChild(
                                Element.of("nvpair")
                                        .with("id", "m-t")
                                        .with("name", "target-role")
                                        .with("value", "Stopped"));
        configure(
                Element.of("resources")
                        .withChild(primitive("vip"))
                        .withChild(
                                Element.of("group")
                                        .with("id", "g")
                                        .withChild(stopped)
                                        .withChild(primitive("web"))));
        ReplicatedCorrelationContext context = new ReplicatedCorrelationContext(state);

        assertThat(context.shouldRun("vip")).isTrue();
        assertThat(context.shouldRun("vip:2")).isTrue();
        assertThat(context.shouldRun("web")).isFalse();
        assertThat(context.shouldRun("ghost")).isFalse();
    }
}
