package io.aplomb.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.controller.SimulatedCluster.Shape;
import io.aplomb.cluster.model.Element;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests tickets on a simulated cluster, in which {@code vip1} depends on one. */
class TicketScenarioTest {
    private static final String VIP = "vip1";

    @ParameterizedTest
    @CsvSource({
        "stop,   granted, false, false, false",
        "demote, granted, false, false, false",
        "freeze, granted, false, true,  false",
        "fence,  granted, false, false, true",
        "fence,  standby, true,  false, false"
    })
    void lossOfTheTicket_appliesThePolicy(
            String policy, String attribute, String value, boolean keepsRunning, boolean fences) {
        SimulatedCluster cluster = withGrantedTicket(policy);
        String owner = cluster.owner(VIP).name();

        set(cluster, attribute, value);
        cluster.run(10_000);

        assertThat(cluster.locations().containsKey(VIP)).as(cluster::tail).isEqualTo(keepsRunning);
        assertThat(cluster.state().fencings())
                .extracting(FencingRecord::target)
                .isEqualTo(fences ? List.of(owner) : List.of());
        set(cluster, "granted", "true");
        set(cluster, "standby", "false");
        cluster.repair();
        cluster.awaitRest();
    }

    @Test
    void grant_survivesALossOfPowerOnAllNodes() {
        SimulatedCluster cluster = withGrantedTicket("stop");

        cluster.nodes().forEach(SimulatedNode::powerOff);
        cluster.run(5_000);
        assertThat(cluster.locations()).isEmpty();
        cluster.repair();

        cluster.awaitRest();
        assertThat(cluster.locations()).containsKey(VIP);
    }

    private static SimulatedCluster withGrantedTicket(String policy) {
        SimulatedCluster cluster = SimulatedCluster.started(1, Shape.of(3).withDevice(true));
        set(cluster, "granted", "true");
        Element constraint =
                Element.of("rsc_ticket")
                        .with("id", "c")
                        .with("rsc", VIP)
                        .with("ticket", "t")
                        .with("loss-policy", policy);
        cluster.configure(
                cluster.state()
                        .configuration()
                        .withChanged("constraints", all -> all.withChild(constraint)));
        cluster.awaitRest();
        return cluster;
    }

    private static void set(SimulatedCluster cluster, String attribute, String value) {
        cluster.store().commit(new Command.SetTicket("t", attribute, value));
    }
}
