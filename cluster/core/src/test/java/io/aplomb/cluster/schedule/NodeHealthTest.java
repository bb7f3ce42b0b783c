package io.aplomb.cluster.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests the node health strategies. The scores are those that crm_simulate 2.1.5 prints. */
class NodeHealthTest {
    private static final String CIB =
            """
            <cib epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
              <configuration>
                <crm_config><cluster_property_set id="options">
                  <nvpair id="o1" name="stonith-enabled" value="false"/>
                  <nvpair id="o2" name="node-health-strategy" value="%s"/>
                  <nvpair id="o3" name="node-health-yellow" value="-7"/>
                  <nvpair id="o4" name="node-health-green" value="3"/>
                  <nvpair id="o5" name="node-health-base" value="100"/>
                </cluster_property_set></crm_config>
                <nodes>
                  <node id="1" uname="a"><instance_attributes id="i1">
                    <nvpair id="h1" name="#health-raid" value="yellow"/></instance_attributes></node>
                  <node id="2" uname="b"><instance_attributes id="i2">
                    <nvpair id="h2" name="#health-raid" value="green"/></instance_attributes></node>
                </nodes>
                <resources><primitive id="r" class="ocf" provider="pacemaker" type="Dummy"/></resources>
                <constraints/>
              </configuration>
              <status>
                <node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member"/>
                <node_state id="2" uname="b" in_ccm="true" crmd="online" join="member" expected="member"/>
              </status>
            </cib>
            """;

    private static String scores(String strategy) {
        Decision decision =
                Scheduler.decide(RandomCluster.read(CIB.formatted(strategy)), RandomCluster.NOW);
        return String.join("\n", decision.scores(true, false));
    }

    @Test
    void custom_usesTheColourScores_withoutTheBase() {
        assertThat(scores("custom")).contains("score on a: -7", "score on b: 3");
    }

    @Test
    void progressive_addsTheBase() {
        assertThat(scores("progressive")).contains("score on a: 93", "score on b: 103");
    }
}
