package io.aplomb.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.schedule.StatusReport;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how pending operations are displayed. */
class PendingOperationsTest {
    private static final AgentName DUMMY = new AgentName("ocf", "pacemaker", "Dummy");

    private ClusterState state =
            ClusterState.initial(
                    new Membership(
                            "shop",
                            "id",
                            1,
                            List.of(
                                    new Member(
                                            "n1",
                                            1,
                                            "u",
                                            Member.Kind.VOTER,
                                            List.of("10.0.0.1"),
                                            1,
                                            2))));

    private void apply(Command command) {
        StateMachine.Applied applied = StateMachine.apply(state, command, 700);
        assertThat(applied.reply()).isInstanceOf(Reply.Accepted.class);
        state = applied.state();
    }

    private void prepare() {
        Element vip =
                Element.of("primitive")
                        .with("id", "vip")
                        .with("class", "ocf")
                        .with("provider", "pacemaker")
                        .with("type", "Dummy");
        Element resources = Element.of("resources").withChild(vip);
        apply(
                new Command.ReplaceConfiguration(
                        state.configuration().withChanged("resources", _ -> resources),
                        null,
                        "me",
                        "words",
                        1000));
        apply(new Command.NodeUp("n1", "a", Map.of(), 2000));
    }

    private static PendingRequest request(String operation, Map<String, String> parameters) {
        return new PendingRequest(
                "n1",
                1,
                new OperationRequest(
                        1, 1, 1, "vip", DUMMY, operation, 0, 20_000, 0, parameters, 0, "digest"),
                3000);
    }

    private String shown(PendingRequest request) {
        return StatusReport.of(
                        PendingOperations.cibWithPending(state.withPending(List.of(request))),
                        OffsetDateTime.parse("2026-11-21T10:00:00Z"))
                .resources(new StatusReport.DisplayOptions(true, false, false));
    }

    @Test
    void start_isShownUntilItIsDone() {
        prepare();
        assertThat(shown(request("start", Map.of())))
                .isEqualTo("  * vip\t(ocf:pacemaker:Dummy):\t Starting n1\n");
    }

    @Test
    void recordPending_false_hidesIt() {
        prepare();
        assertThat(shown(request("start", Map.of("CRM_meta_record_pending", "false"))))
                .isEqualTo("  * vip\t(ocf:pacemaker:Dummy):\t Stopped\n");
        assertThat(shown(request("notify", Map.of()))).contains("Stopped");
    }
}
