package io.aplomb.cluster.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.alert.AlertEvent.ActiveResource;
import io.aplomb.cluster.alert.AlertEvent.AttributeChanged;
import io.aplomb.cluster.alert.AlertEvent.Fenced;
import io.aplomb.cluster.alert.AlertEvent.IncidentOutcome;
import io.aplomb.cluster.alert.AlertEvent.IncidentTransition;
import io.aplomb.cluster.alert.AlertEvent.NodeChanged;
import io.aplomb.cluster.alert.AlertEvent.OperationFinished;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests how events are grouped into incidents. */
class AlertCorrelatorTest {
    private static final ActiveResource VIP = new ActiveResource("vip", false);
    private static final ActiveResource WEB = new ActiveResource("web", false);

    private AlertLog log = AlertLog.EMPTY.forRecipients(Set.of("a"));
    private Map<String, Set<String>> needs = Map.of("web", Set.of("vip"));
    private Set<String> wanted = Set.of("vip", "web", "db", "cache");
    private long clockMs = 1000;

    private final CorrelationContext context =
            new CorrelationContext() {
                @Override
                public boolean isMember(String node) {
                    return !node.equals("stranger");
                }

                @Override
                public boolean shouldRun(String resource) {
                    return wanted.contains(resource);
                }

                @Override
                public Set<String> dependencies(String resource) {
                    return needs.getOrDefault(resource, Set.of());
                }
            };

    static OperationFinished done(String resource, String operation, String node) {
        return new OperationFinished(node, resource, operation, 0, 0, 0, 0, 20, "");
    }

    static OperationFinished failed(
            String resource, String operation, long intervalMs, String node) {
        return new OperationFinished(node, resource, operation, intervalMs, 7, 0, 0, 20, "");
    }

    static NodeChanged lost(String node, ActiveResource... alone) {
        return new NodeChanged(node, 3, false, false, "it is not responding", Set.of(alone));
    }

    static NodeChanged joined(String node) {
        return new NodeChanged(node, 3, true, false, "", Set.of());
    }

    private static Fenced fenced(String node, boolean succeeded, boolean wasOnline) {
        return new Fenced(node, "off", "power", "n1", succeeded, wasOnline, "", Set.of());
    }

    private AlertRecord recordEvents(AlertEvent event) {
        int before = log.pending().size();
        clockMs += 100;
        log = AlertCorrelator.record(log, event, clockMs, context);
        return log.pending().get(before);
    }

    private List<IncidentOutcome> transitions() {
        return log.pending().stream()
                .filter(news -> news.event() instanceof IncidentTransition)
                .map(news -> ((IncidentTransition) news.event()).outcome())
                .toList();
    }

    @Test
    void nodeLost_startsIncident_thatIncludesFencingAndMoves() {
        AlertRecord cause = recordEvents(lost("n3", VIP, WEB));

        assertThat(cause.isCause()).isTrue();
        assertThat(recordEvents(fenced("n3", true, false)).incident()).isEqualTo(cause.number());
        assertThat(recordEvents(done("cache", "stop", "n1")).incident()).isEqualTo(cause.number());
        assertThat(recordEvents(done("vip", "start", "n1")).incident()).isEqualTo(cause.number());
        assertThat(transitions()).isEmpty();
        assertThat(recordEvents(done("web", "start", "n1")).incident()).isEqualTo(cause.number());
        assertThat(transitions()).containsExactly(IncidentOutcome.RESTORED);
        assertThat(recordEvents(joined("n3")).incident()).isEqualTo(cause.number());
        assertThat(transitions())
                .containsExactly(IncidentOutcome.RESTORED, IncidentOutcome.RECOVERED);
        assertThat(log.open()).isEmpty();
        assertThat(recordEvents(done("vip", "start", "n3")).incident()).isZero();
    }

    @Test
    void nodeRejoins_beforeItsResourcesRun_isNotYetRecovered() {
        recordEvents(lost("n3", VIP));
        recordEvents(joined("n3"));
        assertThat(transitions()).isEmpty();

        recordEvents(done("vip", "start", "n3"));

        assertThat(transitions()).containsExactly(IncidentOutcome.RECOVERED);
        assertThat(log.open()).isEmpty();
    }

    @Test
    void disabledResource_isNotMissing() {
        recordEvents(lost("n3", new ActiveResource("orphan", false)));
        recordEvents(joined("n3"));

        assertThat(transitions()).containsExactly(IncidentOutcome.RECOVERED);
    }

    @Test
    void promotedRole_isMissingUntilPromotedElsewhere() {
        recordEvents(lost("n3", new ActiveResource("db", true)));
        recordEvents(done("db", "start", "n1"));
        assertThat(transitions()).isEmpty();

        recordEvents(done("db", "promote", "n1"));

        assertThat(transitions()).containsExactly(IncidentOutcome.RESTORED);
    }

    @Test
    void node_cleanShutdown_startsNoIncident() {
        NodeChanged left = new NodeChanged("n3", 3, false, true, "it shut down cleanly", Set.of());

        assertThat(recordEvents(left).incident()).isZero();
        assertThat(log.open()).isEmpty();
    }

    @Test
    void fencingOfOnlineNode_isRootCause_notTheFollowingLoss() {
        AlertRecord cause = recordEvents(fenced("n3", true, true));

        assertThat(cause.isCause()).isTrue();
        assertThat(recordEvents(lost("n3", VIP)).incident()).isEqualTo(cause.number());
        recordEvents(done("vip", "start", "n1"));
        assertThat(transitions()).containsExactly(IncidentOutcome.RESTORED);
    }

    @Test
    void failedFencing_startsOneIncident_forAllAttempts() {
        AlertRecord lost = recordEvents(lost("n3", VIP));
        AlertRecord cause = recordEvents(fenced("n3", false, false));

        assertThat(cause.isCause()).isTrue();
        assertThat(recordEvents(fenced("n3", false, false)).incident()).isEqualTo(cause.number());
        assertThat(recordEvents(fenced("n3", true, false)).incident()).isEqualTo(lost.number());
        assertThat(transitions()).containsExactly(IncidentOutcome.RECOVERED);
        assertThat(log.open()).extracting(Incident::kind).containsExactly(Incident.Kind.NODE);
    }

    @Test
    void failedOperation_startsIncident_thatRecoversWhenResourceRuns() {
        AlertRecord cause = recordEvents(failed("vip", "monitor", 10_000, "n1"));

        assertThat(cause.isCause()).isTrue();
        assertThat(recordEvents(new AttributeChanged("n1", 1, "fail-count-vip#monitor_10000", "1")))
                .extracting(AlertRecord::incident)
                .isEqualTo(cause.number());
        assertThat(recordEvents(done("vip", "stop", "n1")).incident()).isEqualTo(cause.number());
        assertThat(transitions()).isEmpty();
        recordEvents(done("vip", "start", "n1"));
        assertThat(transitions()).containsExactly(IncidentOutcome.RECOVERED);
    }

    @Test
    void failure_ofDependent_joinsExistingIncident() {
        AlertRecord cause = recordEvents(failed("vip", "monitor", 10_000, "n1"));

        assertThat(recordEvents(failed("web", "monitor", 10_000, "n1")).incident())
                .isEqualTo(cause.number());
        recordEvents(done("vip", "start", "n2"));
        assertThat(transitions()).as("web is still missing").isEmpty();
        recordEvents(done("web", "start", "n2"));
        assertThat(transitions()).containsExactly(IncidentOutcome.RECOVERED);
    }

    @Test
    void failure_ofIndependentResource_startsNewIncident() {
        AlertRecord first = recordEvents(failed("web", "monitor", 10_000, "n1"));
        AlertRecord second = recordEvents(failed("vip", "monitor", 10_000, "n1"));

        assertThat(first.isCause()).isTrue();
        assertThat(second.isCause()).as("vip does not need web").isTrue();
    }

    @Test
    void failureOnOtherNode_afterLoss_startsNewIncident() {
        recordEvents(lost("n3", VIP));

        assertThat(recordEvents(failed("vip", "start", 0, "n1")).isCause()).isTrue();
        recordEvents(done("vip", "start", "n2"));
        assertThat(transitions())
                .containsExactly(IncidentOutcome.RESTORED, IncidentOutcome.RECOVERED);
    }

    @Test
    void failedStop_recoversWhenResourceStops() {
        recordEvents(failed("vip", "stop", 0, "n1"));

        recordEvents(done("vip", "stop", "n1"));

        assertThat(transitions()).containsExactly(IncidentOutcome.RECOVERED);
    }

    @Test
    void operations_withoutIncident_areStandalone() {
        assertThat(recordEvents(done("vip", "stop", "n1")).incident()).isZero();
        assertThat(recordEvents(new AttributeChanged("n1", 1, "standby", "on")).incident())
                .isZero();
    }

    @Test
    void resource_noLongerRequired_isNoLongerMissing() {
        recordEvents(lost("n3", VIP, WEB));
        recordEvents(failed("db", "start", 0, "n1"));
        wanted = Set.of("vip");

        log = AlertCorrelator.reevaluate(log, clockMs, context);
        assertThat(transitions()).containsExactly(IncidentOutcome.DROPPED);
        recordEvents(done("vip", "start", "n1"));
        assertThat(transitions())
                .containsExactly(IncidentOutcome.DROPPED, IncidentOutcome.RESTORED);
    }

    @Test
    void node_removedFromCluster_isNoLongerMissing() {
        recordEvents(lost("stranger"));

        log = AlertCorrelator.reevaluate(log, clockMs, context);

        assertThat(transitions()).containsExactly(IncidentOutcome.DROPPED);
        assertThat(log.open()).isEmpty();
    }

    @Test
    void log_withoutRecipients_keepsNothing() {
        log = AlertLog.EMPTY;

        log = AlertCorrelator.record(log, lost("n3"), 1, context);

        assertThat(log).isEqualTo(AlertLog.EMPTY);
    }

    @Test
    void timestamp_missingFromCommand_isLatestOfLog() {
        recordEvents(lost("n3"));
        log = AlertCorrelator.record(log, done("cache", "start", "n1"), 0, context);

        assertThat(log.pending().getLast().atMs()).isEqualTo(clockMs);
    }

    @Test
    void log_isBounded_andKeepsNewest() {
        for (int i = 0; i < 3 * AlertLog.MAX_PENDING; i++) {
            log = AlertCorrelator.record(log, failed("r" + i, "start", 0, "n1"), clockMs, context);
        }

        assertThat(log.pending()).hasSize(AlertLog.MAX_PENDING);
        assertThat(log.pending().getLast().number()).isEqualTo(3L * AlertLog.MAX_PENDING);
        assertThat(log.open()).hasSize(AlertLog.MAX_OPEN);
    }

    @Test
    void offsets_pruneRecordsDeliveredToAll() {
        log = log.forRecipients(Set.of("a", "b"));
        recordEvents(done("vip", "start", "n1"));
        recordEvents(done("web", "start", "n1"));

        log = log.withDelivered(Map.of("a", 2L));
        assertThat(log.pending()).hasSize(2);
        log = log.withDelivered(Map.of("b", 1L, "stranger", 7L));
        assertThat(log.pending()).extracting(AlertRecord::number).containsExactly(2L);
        log = log.withDelivered(Map.of("b", 999L));
        assertThat(log.withDelivered()).isEqualTo(Map.of("a", 2L, "b", 2L));
        log = log.withDelivered(Map.of("b", 1L));
        assertThat(log.withDelivered()).as("marks never go back").containsEntry("b", 2L);
    }

    @Test
    void newRecipient_receivesOnlyLaterEvents() {
        recordEvents(done("vip", "start", "n1"));

        log = log.forRecipients(Set.of("a", "b"));

        assertThat(log.withDelivered()).isEqualTo(Map.of("a", 0L, "b", 1L));
    }
}
