package io.aplomb.cluster.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.agent.example.FlagAgent;
import io.aplomb.cluster.controller.AgentName;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests an agent that another module provides as a service. */
class ProvidedAgentTest {
    private static final AgentName FLAG = new AgentName("aplomb", null, "Flag");

    @TempDir private Path home;

    @Test
    void service_isListedAndDescribed_andItsResultsBecomeExitCodes() throws Exception {
        Path services = Files.createDirectories(home.resolve("META-INF/services"));
        Files.writeString(
                services.resolve(ResourceAgent.class.getName()), FlagAgent.class.getName());
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader module = new URLClassLoader(new URL[] {home.toUri().toURL()}, before)) {
            Thread.currentThread().setContextClassLoader(module);
            assertThat(BuiltInAgents.names()).contains("Flag", "IPaddr2");
            assertThat(BuiltInAgents.metadata("Flag").toString()).contains("name=\"Flag\"");
            try (ExecutorFixture fixture = new ExecutorFixture(home, home)) {
                runLifecycle(fixture, home.resolve("flag"));
            }
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    private static void runLifecycle(ExecutorFixture fixture, Path file) throws Exception {
        Map<String, String> valid = Map.of("file", file.toString());
        assertThat(fixture.run("f", FLAG, "monitor", Map.of()).rc()).isEqualTo(Ocf.NOT_CONFIGURED);
        assertThat(fixture.run("f", FLAG, "monitor", valid).rc()).isEqualTo(Ocf.NOT_RUNNING);
        assertThat(fixture.run("f", FLAG, "promote", valid).rc()).isEqualTo(Ocf.GENERIC_ERROR);
        assertThat(fixture.run("f", FLAG, "start", valid).rc()).isZero();
        assertThat(fixture.hold("f").stop().toString()).contains("/bin/rm");
        assertThat(fixture.run("f", FLAG, "promote", valid).rc()).isZero();
        assertThat(file).hasContent("primary 7");
        assertThat(fixture.run("f", FLAG, "monitor", valid).rc()).isEqualTo(Ocf.RUNNING_PROMOTED);
        assertThat(fixture.run("f", FLAG, "demote", valid).rc()).isEqualTo(Ocf.UNIMPLEMENTED);
        assertThat(fixture.run("f", FLAG, "stop", valid).rc()).isZero();
        assertThat(fixture.held()).isEmpty();
    }
}
