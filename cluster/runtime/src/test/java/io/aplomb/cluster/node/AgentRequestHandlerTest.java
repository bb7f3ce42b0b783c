package io.aplomb.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aplomb.cluster.agent.AgentServices.Location;
import io.aplomb.cluster.agent.AgentServices.Node;
import io.aplomb.cluster.agent.AgentServices.RequestFailedException;
import io.aplomb.cluster.agent.AgentServices.Store;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.model.Element;
import io.aplomb.testkit.SlowTest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests agents' queries and updates against the real state machine. */
class AgentRequestHandlerTest {

    private final OneNode cluster = new OneNode();
    private final AgentRequestHandler handler = new AgentRequestHandler(cluster);

    @Test
    void transientAttributes_areCommitted_oncePerValue() throws Exception {
        handler.attribute("alpha", "master-db", "10", Store.TRANSIENT, null);
        handler.attribute("alpha", "master-db", "10", Store.TRANSIENT, null);
        assertThat(handler.attribute("alpha", "master-db", Store.TRANSIENT)).contains("10");
        assertThat(cluster.commands).hasSize(1);
        handler.attribute("alpha", "master-db", null, Store.TRANSIENT, null);
        assertThat(handler.attribute("alpha", "master-db", Store.TRANSIENT)).isEmpty();
        handler.attribute("alpha", "never-set", null, Store.TRANSIENT, null);
        assertThat(cluster.commands).hasSize(2);
        assertThatThrownBy(() -> handler.attribute("nobody", "x", "1", Store.TRANSIENT, null))
                .isInstanceOf(RequestFailedException.class)
                .hasMessage("there is no node nobody");
    }

    @Test
    @SlowTest
    void dampenedChanges_areMerged_andVisibleLocallyMeanwhile() throws Exception {
        long startNs = System.nanoTime();
        handler.attribute("alpha", "pingd", "100", Store.TRANSIENT, "1s");
        handler.attribute("alpha", "pingd", "200", Store.TRANSIENT, "1s");
        assumeTrue(
                System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(1),
                "the computer was too busy for two changes within a second");
        assertThat(handler.attribute("alpha", "pingd", Store.TRANSIENT)).contains("200");
        assertThat(cluster.commands.poll(60, TimeUnit.SECONDS))
                .isEqualTo(new Command.SetAttribute("alpha", "pingd", "200"));
        assertThat(handler.attribute("alpha", "pingd", Store.TRANSIENT)).contains("200");
    }

    @Test
    void permanentAttributesAndOptions_areInTheConfiguration() throws Exception {
        handler.attribute("beta", "rack", "4", Store.PERMANENT, null);
        handler.attribute("beta", "cpu", "8", Store.UTILIZATION, null);
        assertThat(handler.attribute("beta", "rack", Store.PERMANENT)).contains("4");
        assertThat(handler.attribute("beta", "cpu", Store.UTILIZATION)).contains("8");
        assertThat(handler.attribute("alpha", "rack", Store.PERMANENT)).isEmpty();
        handler.attribute("beta", "rack", "5", Store.PERMANENT, null);
        handler.attribute("beta", "rack", null, Store.PERMANENT, null);
        assertThat(handler.attribute("beta", "rack", Store.PERMANENT)).isEmpty();
        handler.option("mysql_replication", "db_REPL_INFO", "alpha|bin.1");
        handler.option(null, "no-quorum-policy", "stop");
        handler.option(null, "db_REPL_INFO", "alpha|bin.2");
        assertThat(handler.option("db_REPL_INFO")).contains("alpha|bin.2");
        Element options = cluster.state.configuration().childOrEmpty("crm_config");
        assertThat(options.children("cluster_property_set"))
                .extracting(Element::id)
                .contains("mysql_replication", "cib-bootstrap-options");
    }

    @Test
    void configurationThatChangesMeanwhile_isReadAgain() throws Exception {
        cluster.conflicts = 2;
        handler.option(null, "cluster-name", "x");
        assertThat(handler.option("cluster-name")).contains("x");
        cluster.conflicts = 100;
        assertThatThrownBy(() -> handler.option(null, "cluster-name", "y"))
                .isInstanceOf(RequestFailedException.class)
                .hasMessage("another version");
    }

    @Test
    void nodes_areThoseThatRunResources() {
        assertThat(handler.nodes())
                .containsExactly(new Node("alpha", 1, true), new Node("beta", 2, false));
        assertThat(handler.self()).isEqualTo("alpha");
    }

    @Test
    void locations_followTheLatestOperations() {
        cluster.state =
                withHistory(
                        cluster.state,
                        "alpha",
                        operation("monitor", 1, 7),
                        operation("start", 2, 0),
                        operation("promote", 12, 0),
                        operation("monitor", 13, 8));
        cluster.state =
                withHistory(
                        cluster.state, "beta", operation("start", 2, 0), operation("stop", 3, 0));
        assertThat(handler.locations("db")).containsExactly(new Location("alpha", true));
        assertThat(handler.locations("other")).isEmpty();
        assertThat(RecordedRole.of(history(operation("start", 1, 0), operation("stop", 2, 1))))
                .isEqualTo(RecordedRole.STARTED);
        assertThat(RecordedRole.of(history(operation("monitor", 3, 7))))
                .isEqualTo(RecordedRole.STOPPED);
    }

    private static Element operation(String name, int call, int rc) {
        return Element.of(
                "lrm_rsc_op",
                Map.of(
                        "id",
                        name + call,
                        "operation",
                        name,
                        "call-id",
                        Integer.toString(call),
                        "rc-code",
                        Integer.toString(rc)));
    }

    private static Element history(Element... operations) {
        return Element.of("lrm_resource", Map.of("id", "db:0")).withChildren(List.of(operations));
    }

    private static ClusterState withHistory(
            ClusterState state, String node, Element... operations) {
        Element lrm =
                Element.of("lrm", Map.of())
                        .withChild(
                                Element.of("lrm_resources", Map.of())
                                        .withChild(history(operations)));
        Element changed =
                state.cib()
                        .withChanged(
                                one -> one.is("status"),
                                Element.of("status", Map.of()),
                                status ->
                                        status.withChanged(
                                                one -> node.equals(one.attribute("uname")),
                                                Element.of("node_state", Map.of("uname", node)),
                                                one ->
                                                        one.withoutChildren(
                                                                        child -> child.is("lrm"))
                                                                .withChild(lrm)));
        return state.with(changed);
    }
}
