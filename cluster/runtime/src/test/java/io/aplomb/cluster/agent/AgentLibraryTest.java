package io.aplomb.cluster.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.controller.AgentName;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.xml.sax.InputSource;

/** Tests the listing of agents and the retrieval of their metadata. */
class AgentLibraryTest {

    @TempDir Path home;

    private AgentPaths paths() {
        AgentPaths defaults = AgentPaths.of("node", home.resolve("state"));
        return new AgentPaths(
                "node",
                defaults.state(),
                defaults.run(),
                home.resolve("ocf"),
                home.resolve("init.d"),
                home.resolve("sbin"),
                home.resolve("units"),
                home.resolve("bin").toString());
    }

    private static Document parsed(String xml) throws Exception {
        return DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(xml)));
    }

    @Test
    void agents_areListedByTheirFullNames() throws Exception {
        ExecutorFixture.program(home.resolve("ocf/resource.d/ours/web"), "#!/bin/sh\n");
        ExecutorFixture.program(home.resolve("ocf/resource.d/ours/.hidden"), "#!/bin/sh\n");
        Files.writeString(home.resolve("ocf/resource.d/ours/README"), "no program");
        ExecutorFixture.program(home.resolve("init.d/old"), "#!/bin/sh\n");
        ExecutorFixture.program(home.resolve("sbin/fence_test"), "#!/bin/sh\n");
        ExecutorFixture.program(home.resolve("sbin/fence_legacy"), "#!/bin/sh\n");
        ExecutorFixture.program(
                home.resolve("bin/systemctl"),
                "#!/bin/sh\necho 'nginx.service   enabled enabled'\necho 'a@.service static -'\n");
        AgentLibrary library = new AgentLibrary(paths());
        assertThat(library.providers()).containsExactly("ours");
        assertThat(library.names())
                .containsExactly(
                        "ocf:ours:web",
                        "lsb:old",
                        "systemd:a@",
                        "systemd:nginx",
                        "service:a@",
                        "service:nginx",
                        "service:old",
                        "aplomb:Filesystem",
                        "aplomb:IPaddr2",
                        "aplomb:Process",
                        "aplomb:Tomcat",
                        "stonith:fence_test");
    }

    @Test
    void metadata_isCached_untilTheAgentChanges() throws Exception {
        Path agent = home.resolve("ocf/resource.d/ours/web");
        String text = "#!/bin/sh\necho x >>" + home.resolve("asked") + "\necho '<a n=\"@\"/>'\n";
        ExecutorFixture.program(agent, text.replace("@", "1"));
        AgentLibrary library = new AgentLibrary(paths());
        AgentName name = new AgentName("ocf", "ours", "web");
        assertThat(library.metadata(name).xml()).contains("<a n=\"1\"/>\n");
        assertThat(library.metadata(name).xml()).contains("<a n=\"1\"/>\n");
        assertThat(Files.readAllLines(home.resolve("asked"))).hasSize(1);
        ExecutorFixture.program(agent, text.replace("@", "2"));
        Files.setLastModifiedTime(agent, FileTime.fromMillis(1_000_000));
        assertThat(library.metadata(name).xml()).contains("<a n=\"2\"/>\n");
    }

    @Test
    void agentWithoutMetadata_reportsTheReason() throws Exception {
        ExecutorFixture.program(
                home.resolve("ocf/resource.d/ours/bad"), "#!/bin/sh\necho broken >&2\nexit 4\n");
        AgentLibrary library = new AgentLibrary(paths());
        assertThat(library.metadata(new AgentName("ocf", "ours", "bad")).reason())
                .isEqualTo("the agent exited with code 4: broken");
        assertThat(library.metadata(new AgentName("ocf", "ours", "none")).reason())
                .isEqualTo("No such file or directory");
        assertThat(library.metadata(new AgentName("ocf", "..", "x")).xml()).isEmpty();
        assertThat(library.metadata(new AgentName("aplomb", null, "None")).reason())
                .contains("available agents: [Filesystem, IPaddr2, Process, Tomcat]");
        assertThat(library.metadata(new AgentName("lsb", null, "none")).xml()).isEmpty();
    }

    @Test
    void builtInAgents_describeEachOfTheirParameters() throws Exception {
        AgentLibrary library = new AgentLibrary(paths());
        for (String type : BuiltInAgents.names()) {
            String xml = library.metadata(new AgentName("aplomb", null, type)).xml().orElseThrow();
            Document document = parsed(xml);
            assertThat(document.getDocumentElement().getAttribute("name")).isEqualTo(type);
            assertThat(document.getElementsByTagName("parameter").getLength()).isPositive();
        }
        Document unit = parsed(ServiceMetadata.of("a<b&\"c\"", "systemd unit"));
        assertThat(unit.getDocumentElement().getAttribute("name")).isEqualTo("a<b&\"c\"");
    }

    @Test
    @SystemTest
    void debiansAgents_describeThemselves() throws Exception {
        RequiredTool.path("ocf-tester");
        RequiredTool.path("fence_virsh");
        AgentLibrary library = new AgentLibrary(AgentPaths.of("node", home.resolve("state")));
        assertThat(library.names())
                .contains("ocf:heartbeat:IPaddr2", "ocf:heartbeat:Dummy", "stonith:fence_virsh");
        for (AgentName name :
                List.of(
                        new AgentName("ocf", "heartbeat", "IPaddr2"),
                        new AgentName("stonith", null, "fence_virsh"))) {
            String xml = library.metadata(name).xml().orElseThrow();
            assertThat(xml).contains("<parameter name=\"ip\"");
        }
    }
}
