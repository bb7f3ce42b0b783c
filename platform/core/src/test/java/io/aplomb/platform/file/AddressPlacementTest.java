package io.aplomb.platform.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.ProxyStatus;
import io.aplomb.base.Diagnostics;
import io.aplomb.cluster.cib.CibReader;
import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.schedule.Scheduler;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.LocalFiles;
import io.aplomb.platform.model.Platform;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests where the cluster's scheduler puts the entry address of a platform file. */
class AddressPlacementTest {
    private static final OffsetDateTime NOW = OffsetDateTime.parse("2026-12-19T01:00:00Z");

    private static final String FILE =
            """
            name: portal
            machines: {n1: 192.0.2.11, n2: 192.0.2.12}
            entry: {address: 192.0.2.100}
            applications:
              web: {on: [n1, n2], command: server}
            """;

    private static final String CIB =
            """
            <cib validate-with="pacemaker-3.9" have-quorum="1"><configuration>
              <crm_config><cluster_property_set id="options">
                <nvpair id="fencing" name="stonith-enabled" value="false"/>
              </cluster_property_set></crm_config>
              <nodes><node id="n1" uname="n1"/><node id="n2" uname="n2"/></nodes>
              <resources/><constraints/>
            </configuration><status>%s%s</status></cib>
            """;

    private static final String NODE =
            """
            <node_state id="%1$s" uname="%1$s" in_ccm="true" crmd="online" join="member" expected="member">
              <transient_attributes id="%1$s"><instance_attributes id="status-%1$s">%2$s</instance_attributes></transient_attributes>
              <lrm id="%1$s"><lrm_resources>
                <lrm_resource id="entry-address" class="aplomb" type="IPaddr2">
                  <lrm_rsc_op id="probe" operation="monitor" interval="0" call-id="1" op-status="0" rc-code="%3$d"/>
                </lrm_resource>
              </lrm_resources></lrm>
            </node_state>
            """;

    @ParameterizedTest
    @CsvSource({
        "n1 n2, n2, n2",
        "n1 n2, n1, n1",
        "none, n2, n2",
        "n1, n2, n2",
        "n2, n1 n2, n2",
        "n2, none, n2",
        "none, none, n1"
    })
    void address_goesToAServingBalancer_andOtherwiseStays(
            String holders, String serving, String expected) {
        Diagnostics diagnostics = new Diagnostics();
        Platform site =
                PlatformReader.read("platform.yaml", FILE, _ -> true, diagnostics)
                        .orElseThrow()
                        .main();
        String xml = CIB.formatted(node("n1", holders, serving), node("n2", holders, serving));
        Element cib =
                Desired.of(site, new LocalFiles(Set.of(), Map.of()))
                        .address()
                        .orElseThrow()
                        .installedIn(CibReader.read(xml, "cib", diagnostics).orElseThrow());

        Element after = Scheduler.decide(cib, NOW).simulate(List.of()).cib();

        assertThat(Scheduler.status(after, NOW))
                .containsPattern("entry-address.*Started " + expected);
    }

    @ParameterizedTest
    @CsvSource({"n1, 0, Started n1", "n2, 0, Started n2", "n2, INFINITY, Stopped"})
    void ipv6Address_followsTheOther_andNeverMovesIt(
            String holder, String failures, String expected) {
        Diagnostics diagnostics = new Diagnostics();
        String file = FILE.replace("2.100", "2.100, ipv6: '2001:db8::100'");
        Platform site =
                PlatformReader.read("platform.yaml", file, _ -> true, diagnostics)
                        .orElseThrow()
                        .main();
        Desired desired = Desired.of(site, new LocalFiles(Set.of(), Map.of()));
        String stopped =
                "<lrm_resource id='entry-ipv6' class='aplomb' type='IPaddr2'><lrm_rsc_op id='stop' operation='stop' interval='0' call-id='2' op-status='0' rc-code='0'/></lrm_resource>";
        String count =
                "<nvpair id='failed' name='fail-count-entry-ipv6' value='%s'/><nvpair id='at' name='last-failure-entry-ipv6' value='%d'/>"
                        .formatted(failures, NOW.toEpochSecond());
        String xml =
                CIB.formatted(
                        node("n1", holder, "n1"),
                        node("n2", holder, "n2")
                                .replace("<nvpair", count + "<nvpair")
                                .replace("</lrm_resources>", stopped + "</lrm_resources>"));
        Element cib =
                desired.address()
                        .orElseThrow()
                        .installedIn(CibReader.read(xml, "cib", diagnostics).orElseThrow());

        Element after =
                Scheduler.decide(desired.ipv6Address().orElseThrow().installedIn(cib), NOW)
                        .simulate(List.of())
                        .cib();

        assertThat(Scheduler.status(after, NOW))
                .containsPattern("entry-address.*Started " + holder)
                .containsPattern("entry-ipv6.*" + expected);
    }

    private static String node(String name, String holders, String serving) {
        String attribute =
                "<nvpair id=\"serves-%s\" name=\"%s\" value=\"true\"/>"
                        .formatted(name, ProxyStatus.NODE_ATTRIBUTE);
        return NODE.formatted(
                name, serving.contains(name) ? attribute : "", holders.contains(name) ? 0 : 7);
    }
}
