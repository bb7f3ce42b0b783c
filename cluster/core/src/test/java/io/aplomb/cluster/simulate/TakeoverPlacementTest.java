package io.aplomb.cluster.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.Diagnostics;
import io.aplomb.cluster.cib.CibReader;
import io.aplomb.cluster.model.Element;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests which of four nodes gets a resource whose preferred node leaves and returns. */
class TakeoverPlacementTest {
    private static final String CIB =
            """
            <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1" dc-uuid="n2">
              <configuration>
                <crm_config><cluster_property_set id="options">
                  <nvpair id="fencing" name="stonith-enabled" value="false"/>
                </cluster_property_set></crm_config>
                <nodes>
                  <node id="n1" uname="n1"/><node id="n2" uname="n2"/><node id="n3" uname="n3"/><node id="n4" uname="n4"/>
                </nodes>
                <resources><primitive id="web" class="ocf" provider="pacemaker" type="Dummy">
                  <meta_attributes id="meta"><nvpair id="stay" name="resource-stickiness" value="%d"/></meta_attributes>
                </primitive></resources>
                <constraints>
                  <rsc_location id="usual" rsc="web" node="n1" score="100"/>
                  <rsc_location id="backup" rsc="web" node="n3" score="50"/>
                </constraints>
              </configuration>
              <status>%s</status>
            </cib>
            """;

    private static final String ONLINE =
            """
            <node_state id="%1$s" uname="%1$s" in_ccm="true" crmd="online" join="member" expected="member">%2$s</node_state>
            """;

    private static final String RUNS_WEB =
            """
            <lrm id="n3"><lrm_resources><lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy">
              <lrm_rsc_op id="web_last_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0"
                          transition-key="1:1:0:x" transition-magic="0:0;1:1:0:x"/>
            </lrm_resource></lrm_resources></lrm>
            """;

    private static final String OTHERS = ONLINE.formatted("n2", "") + ONLINE.formatted("n4", "");

    private static final String AFTER_THE_RETURN =
            OTHERS + ONLINE.formatted("n1", "") + ONLINE.formatted("n3", RUNS_WEB);

    @Test
    void preferredNodeIsOffline_theBackupNodeTakesOver() {
        assertThat(decide(0, OTHERS + ONLINE.formatted("n3", "")))
                .containsPattern("Start +web +\\( +n3 ");
    }

    @Test
    void preferredNodeReturns_theResourceMovesBack() {
        assertThat(decide(0, AFTER_THE_RETURN)).containsPattern("Move +web +\\( +n3 -> n1 ");
    }

    @Test
    void preferredNodeReturns_aStickyResourceStays() {
        assertThat(decide(60, AFTER_THE_RETURN))
                .contains("Started n3")
                .doesNotContain("Started n1", "Move");
    }

    private static String decide(int stickiness, String status) {
        Diagnostics diagnostics = new Diagnostics();
        Element cib =
                CibReader.read(CIB.formatted(stickiness, status), "cib.xml", diagnostics)
                        .orElseThrow(() -> new AssertionError(diagnostics.render()));
        var time =
                new WhatIf.Time(
                        OffsetDateTime.parse("2026-01-01T00:00Z"),
                        WhatIf.Time.Origin.CLOCK,
                        Optional.empty());
        return WhatIf.run(
                        cib,
                        new WhatIf.Request(
                                time, WhatIf.Depth.SIMULATE, List.of(), List.of(), false, false))
                .text();
    }
}
