package io.aplomb.cluster.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.controller.AgentName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the parameters that an agent gets after the configuration of its resource has changed. */
class StartParametersTest {
    private static final AgentName TOOL = new AgentName("ocf", "test", "tool");

    @TempDir private Path home;
    private ExecutorFixture fixture;

    @BeforeEach
    void open() throws IOException {
        ExecutorFixture.program(
                home.resolve("ocf/resource.d/test/tool"),
                """
                #!/bin/sh
                echo "$1" $OCF_RESKEY_place $OCF_RESKEY_added $OCF_RESKEY_CRM_meta_note >>"$HA_RSCTMP/log"
                [ "$OCF_RESKEY_place" != wrong ]
                """);
        fixture = new ExecutorFixture(home, home.resolve("ocf"));
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private boolean run(String operation, String place) throws InterruptedException {
        return fixture.run("a", TOOL, operation, Map.of("place", place)).succeeded();
    }

    private List<String> log() throws IOException {
        return Files.readAllLines(fixture.paths().temporary().resolve("log"));
    }

    private void adopt() throws IOException {
        fixture = new ExecutorFixture(home, home.resolve("ocf"));
        assertThat(fixture.executor().adopt()).isTrue();
    }

    @Test
    void demoteAndStop_getTheParametersOfTheStart_andTheirOwnMetaAttributes() throws Exception {
        fixture.run("a", TOOL, "start", Map.of("place", "old", "CRM_meta_note", "first"));
        run("promote", "old");
        Map<String, String> changed = Map.of("place", "new", "added", "x", "CRM_meta_note", "last");

        fixture.run("a", TOOL, "demote", changed);
        fixture.run("a", TOOL, "stop", changed);
        run("stop", "new");

        assertThat(log()).endsWith("demote old last", "stop old last", "stop new");
    }

    @Test
    void stop_afterAReload_getsItsParameters() throws Exception {
        run("start", "old");
        run("reload-agent", "reloaded");

        run("stop", "new");

        assertThat(log()).endsWith("stop reloaded");
    }

    @Test
    void stop_thatFails_keepsTheParametersUntilAProbe() throws Exception {
        assertThat(run("start", "wrong")).isFalse();
        assertThat(run("stop", "corrected")).isFalse();
        assertThat(run("stop", "corrected")).isFalse();

        run("monitor", "corrected");

        assertThat(run("stop", "corrected")).isTrue();
    }

    @Test
    void stop_inTheNextDaemon_getsTheParametersOfTheStart() throws Exception {
        run("start", "first");
        run("reload-agent", "old");
        fixture.close();

        adopt();
        run("stop", "new");

        assertThat(log()).endsWith("stop old");
    }
}
