package io.aplomb.platform.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.testkit.SlowTest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the messages that {@code apply} sends. */
class AlertsTest {
    private FakePlatform platform;
    private List<String> sent;

    @BeforeEach
    void build(@TempDir Path directory) throws Exception {
        platform = new FakePlatform(directory);
        sent = platform.cluster.applications.alerts;
        sent.clear();
    }

    @Test
    void recipient_isTested_whenItIsNewOrHasOtherSettings() throws Exception {
        platform.apply(
                FakePlatform.FILE
                        + "alerts: {mail: a@example.org, heartbeat: 'https://example.org/'}");
        String two = FakePlatform.FILE + "alerts: {mail: [a@example.org, b@example.org]";
        assertThat(platform.apply(two + "}")).contains("send a test alert to b@example.org");
        platform.assertConverged(two + "}");
        assertThat(sent).containsExactly("test a@example.org", "test b@example.org");

        platform.apply(two + ", mail-server: 'smtp.example.org:465'}");
        assertThat(sent).hasSize(4);
        assertThat(platform.cluster.configuration()).containsPattern("name=\"tls\" value=\"yes\"");
    }

    @Test
    void refusedTest_failsTheRun_beforeAnythingIsReleased() throws Exception {
        String before = platform.cluster.configuration();
        platform.release("next");

        assertThatThrownBy(() ->
                        platform.apply(
                                FakePlatform.FILE
                                        + "alerts: {mail: nobody@example.org, mail-server: a, mail-user: a@example.org, mail-password: '{secret:smtp}'}"))
                .hasMessageContainingAll(
                        "test alert to nobody@example.org: 550 unknown", "aplomb secret set smtp");
        assertThat(platform.cluster.configuration()).isEqualTo(before);
        assertThat(platform.printed).noneMatch(line -> line.contains("drain"));
    }

    @Test
    void release_sendsOneMessage_withItsAuthorAndItsResult() throws Exception {
        platform.release("next");
        platform.apply(FakePlatform.FILE);
        assertThat(sent).containsExactly("web released: release 2, no commit; by alice@laptop");

        assertThatThrownBy(() -> platform.apply(FakePlatform.FILE.replace("./server", "./broken")))
                .hasMessageContaining("rolled back");
        assertThat(sent).hasSize(2);
        assertThat(sent.getLast())
                .startsWith("web release-failed: no commit; by alice@laptop\n")
                .contains("The changes have been rolled back");
    }

    @SlowTest
    @Test
    void furtherOrReplacedMachine_isNoRelease() throws Exception {
        String one = FakePlatform.FILE.replace("web: {on: [n1, n2]", "web: {on: [n1]");
        platform.apply(one);
        assertThat(platform.apply(FakePlatform.FILE))
                .anyMatch(step -> step.startsWith("start web-n2"));
        assertThat(sent).isEmpty();

        platform.cluster.offline.add("n2");
        assertThat(platform.apply(FakePlatform.FILE, "n2"))
                .anyMatch(step -> step.startsWith("start web-n2"));
        assertThat(sent).isEmpty();
    }

    @Test
    void replacedMachine_withTheOnlyInstance_isNoRelease() throws Exception {
        String one = FakePlatform.FILE.replace("web: {on: [n1, n2]", "web: {on: [n2]");
        platform.cluster.allowsOutages = true;
        platform.apply(one);
        platform.cluster.offline.add("n2");
        assertThat(platform.apply(one, "n2")).anyMatch(step -> step.startsWith("start web-n2"));
        assertThat(sent).isEmpty();
    }
}
