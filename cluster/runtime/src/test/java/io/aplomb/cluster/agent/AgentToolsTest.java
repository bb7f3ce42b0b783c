package io.aplomb.cluster.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.ShellTokenizer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the calls that Debian's resource agents make against the output of Pacemaker 2.1.5. */
class AgentToolsTest {

    private final FakeServices cluster = new FakeServices();
    private final AgentTools tools = new AgentTools(cluster);

    private ToolResult execute(String line) {
        List<String> arguments = ShellTokenizer.of(line);
        return tools.execute(arguments.getFirst(), "db:1", arguments.subList(1, arguments.size()));
    }

    private String output(String line) {
        ToolResult result = execute(line);
        assertThat(result.rc()).as("%s: %s", line, result.error()).isZero();
        return result.output();
    }

    @Test
    void promotionScore_isATransientAttributeNamedForTheInstance() {
        assertThat(output("crm_attribute -p -v 10")).isEmpty();
        assertThat(cluster.attributes).containsEntry("alpha/TRANSIENT/master-db:1", "10");
        assertThat(output("crm_attribute -p -G -q")).isEqualTo("10\n");
        assertThat(output("crm_master -Q -v 100 -l reboot")).isEmpty();
        assertThat(cluster.attributes).containsEntry("alpha/TRANSIENT/master-db:1", "100");
        assertThat(output("crm_master -l reboot -D")).isEmpty();
        assertThat(cluster.attributes).isEmpty();
        assertThat(output("crm_attribute --promotion=web --update=-INFINITY")).isEmpty();
        assertThat(cluster.attributes).containsEntry("alpha/TRANSIENT/master-web", "-INFINITY");
        assertThat(output("crm_master -v 5")).isEmpty();
        assertThat(cluster.attributes).containsEntry("alpha/PERMANENT/master-db:1", "5");
    }

    @Test
    void attributesOfNodes_inAllTheirForms() {
        assertThat(output("crm_attribute -N beta -l reboot --name 'rabbit-master' --update 'true'"))
                .isEmpty();
        assertThat(output("crm_attribute -N beta -l reboot --name rabbit-master --query"))
                .isEqualTo("scope=status  name=rabbit-master value=true\n");
        assertThat(output("crm_attribute -lforever --node=beta -n x -v 'a b'")).isEmpty();
        assertThat(output("crm_attribute --type nodes --node beta -n x -Gq")).isEqualTo("a b\n");
        assertThat(output("crm_attribute -t nodes --node alpha -z -n cpu -v 4")).isEmpty();
        assertThat(cluster.attributes).containsEntry("alpha/UTILIZATION/cpu", "4");
        ToolResult none = execute("crm_attribute -N alpha -l reboot --name nothing --quiet");
        assertThat(none.rc()).isEqualTo(ToolResult.NO_SUCH);
        assertThat(none.error()).contains("No such device or address");
    }

    @Test
    void optionsOfTheCluster() {
        assertThat(
                        output(
                                "crm_attribute --type=crm_config --name=stonith-enabled --query --quiet"
                                        + " --default=true"))
                .isEqualTo("true\n");
        assertThat(
                        output(
                                "crm_attribute --type crm_config --name db_REPL_INFO -s mysql_replication"
                                        + " -v 'alpha|bin.1|4'"))
                .isEmpty();
        assertThat(output("crm_attribute --type crm_config --name db_REPL_INFO -s x --query -q"))
                .isEqualTo("alpha|bin.1|4\n");
    }

    @Test
    void updater_setsAndQueriesTransientAttributes() {
        assertThat(output("attrd_updater -n pingd -B 1000 -d 5s")).isEmpty();
        assertThat(output("attrd_updater -n pingd -Q"))
                .isEqualTo("name=\"pingd\" host=\"alpha\" value=\"1000\"\n");
        assertThat(output("attrd_updater -p -N beta -n db-gtid -U 7")).isEmpty();
        assertThat(output("attrd_updater -p -N beta -n db-gtid -Q"))
                .isEqualTo("name=\"db-gtid\" host=\"beta\" value=\"7\"\n");
        assertThat(output("attrd_updater -n PGSQL_STATUS -v normal")).isEmpty();
        assertThat(output("attrd_updater -n pingd -D -d 5s")).isEmpty();
        assertThat(execute("attrd_updater -n pingd -Q").rc()).isEqualTo(ToolResult.NO_SUCH);
        assertThat(execute("attrd_updater -Q").rc()).isEqualTo(ToolResult.USAGE);
    }

    @Test
    void nodes_areListedAsByCrmNode() {
        assertThat(output("crm_node -n")).isEqualTo("alpha\n");
        assertThat(output("crm_node -i")).isEqualTo("1\n");
        assertThat(output("crm_node -l")).isEqualTo("1 alpha member\n2 beta lost\n");
        assertThat(output("crm_node -p")).isEqualTo("alpha \n");
        assertThat(output("crm_node -q")).isEqualTo("1\n");
        assertThat(output("crm_node -N 2")).isEqualTo("beta\n");
    }

    @Test
    void resources_areLocated() {
        assertThat(output("crm_resource -W -r db"))
                .isEqualTo(
                        "resource db is running on: alpha Promoted\n"
                                + "resource db is running on: beta\n");
        assertThat(output("crm_resource --locate --resource=web"))
                .isEqualTo("resource web is NOT running\n");
        assertThat(output("crm_resource -r vip -g ip")).isEqualTo("192.0.2.1\n");
        assertThat(execute("crm_resource -r vip -g nic").rc()).isEqualTo(ToolResult.NO_SUCH);
    }

    @Test
    void unsupportedRequest_isLeftToTheMainExecutable() {
        for (String line :
                List.of(
                        "crm_resource --list-operations -N beta",
                        "crm_node -R beta",
                        "crm_attribute --help",
                        "crm_attribute -t tickets -n x -G",
                        "crm_mon -1")) {
            assertThat(execute(line).rc()).as(line).isEqualTo(ToolResult.NOT_HANDLED);
        }
    }

    @Test
    void unavailableCluster_isReportedAsDisconnected() {
        cluster.refuses = true;
        ToolResult result = execute("crm_attribute -p -G");
        assertThat(result.rc()).isEqualTo(ToolResult.DISCONNECTED);
        assertThat(result.error()).isEqualTo("crm_attribute: no quorum\n");
    }
}
