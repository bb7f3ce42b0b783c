package io.aplomb.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.pki.ClusterAuthority;
import io.aplomb.cluster.pki.NodeSubject;
import io.aplomb.lab.fixture.NetworkThread;
import io.aplomb.testkit.ChildJvm;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.io.BufferedReader;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Tests two machines connected by two cables, one IPv4 and one IPv6. The silence timeout exceeds
 * any pause of a busy machine, because the test checks which cause is detected, not how quickly.
 */
@Timeout(240)
@Execution(ExecutionMode.CONCURRENT)
@SystemTest
class LinkNetworkTest {
    private static final int PORT = 5405;
    private static final String HERE = "192.0.2.1,2001:db8::1";
    private static final String THERE = "192.0.2.2,2001:db8::2";
    private static final LinkSettings SETTINGS = LinkSettings.defaults();

    @TempDir Path state;

    private final List<AutoCloseable> open = new ArrayList<>();
    private final String hereId = UUID.randomUUID().toString();
    private final String thereId = UUID.randomUUID().toString();
    private NetworkThread here;
    private NetworkThread there;
    private ClusterAuthority authority;

    @BeforeEach
    void machines() throws Exception {
        RequiredPrivileges.root();
        RequiredTool.path("ip");
        authority = ClusterAuthority.create("demo", Instant.now());
        here = opened(new NetworkThread());
        there = opened(new NetworkThread());
        for (String cable : List.of("n0", "n1")) {
            NetworkThread.connect(here, there, cable);
        }
        here.ip("addr add 192.0.2.1/24 dev n0");
        there.ip("addr add 192.0.2.2/24 dev n0");
        here.ip("addr add 2001:db8::1/64 dev n1 nodad");
        there.ip("addr add 2001:db8::2/64 dev n1 nodad");
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable next : open.reversed()) {
            next.close();
        }
    }

    @Test
    void oneCableCut_losesALink_bothCut_losesTheNode_andBothRecover() throws Exception {
        RecordingLinkListener a = start(here, "a", hereId);
        RecordingLinkListener b = start(there, "b", thereId);
        a.awaitAll("up b", "link b 0 up", "link b 1 up");
        b.awaitAll("up a", "link a 0 up", "link a 1 up");
        here.ip("link set n1 down");
        a.await("link b 1 down");
        b.await("link a 1 down");
        assertThat(a.lines()).noneMatch(line -> line.startsWith("down"));
        there.ip("link set n0 down");
        assertThat(a.await("down b").line()).isEqualTo("down b SILENCE");
        assertThat(b.await("down a").line()).isEqualTo("down a SILENCE");
        there.ip("link set n0 up");
        a.await("up b");
        b.await("up a");
    }

    @Test
    void cutInOneDirection_isNoticedByBoth() throws Exception {
        RequiredTool.path("nft");
        RecordingLinkListener a = start(here, "a", hereId);
        RecordingLinkListener b = start(there, "b", thereId);
        a.awaitAll("up b", "link b 0 up", "link b 1 up");
        b.awaitAll("up a", "link a 0 up", "link a 1 up");
        drop(there, "n0");
        drop(there, "n1");
        assertThat(a.await("down b").line()).isEqualTo("down b SILENCE");
        assertThat(b.await("down a").line()).isEqualTo("down a SILENCE");
        there.command(List.of("nft", "delete", "table", "inet", "cut"));
        a.await("up b");
        b.await("up a");
    }

    private static void drop(NetworkThread machine, String cable) throws Exception {
        machine.command(
                List.of(
                        "nft",
                        "add table inet cut; add chain inet cut in { type filter hook input"
                                + " priority 0; }; add rule inet cut in iifname "
                                + cable
                                + " drop"));
    }

    @Test
    void killedProcess_isDownImmediately_andSuspendedOneTimesOutAndRecovers() throws Exception {
        authority.identity(subject("b", thereId), List.of(), Instant.now()).save(state);
        RecordingLinkListener a = start(here, "a", hereId);
        Process process = there.run(() -> process("b").start());
        open.add(process::destroyForcibly);
        a.awaitAll("up b", "link b 0 up", "link b 1 up");
        try (BufferedReader output = process.inputReader()) {
            assertThat(output.readLine()).isEqualTo("up a");
            signal(process, "STOP");
            assertThat(a.await("down b").line()).isEqualTo("down b SILENCE");
            signal(process, "CONT");
            a.await("up b");
            // The suspended node learns that it was declared down.
            assertThat(output.readLine()).startsWith("down a");
            assertThat(output.readLine()).isEqualTo("up a");
            long killedNs = System.nanoTime();
            signal(process, "KILL");
            RecordingLinkListener.Event death = a.await("down b");
            assertThat(death.line()).isEqualTo("down b PROCESS_DEATH");
            assertThat(Duration.ofNanos(death.atNs() - killedNs))
                    .as("far from silence")
                    .isLessThan(SETTINGS.silenceTimeout().minusSeconds(1));
        }
    }

    private static void signal(Process process, String name) throws Exception {
        assertThat(
                        new ProcessBuilder("kill", "-" + name, Long.toString(process.pid()))
                                .start()
                                .waitFor())
                .isZero();
    }

    private ProcessBuilder process(String name) {
        return new ProcessBuilder(
                        ChildJvm.command(
                                "-cp",
                                System.getProperty("java.class.path"),
                                LinkProcess.class.getName(),
                                state.toString(),
                                Integer.toString(PORT),
                                Long.toString(SETTINGS.keepaliveInterval().toMillis()),
                                Long.toString(SETTINGS.silenceTimeout().toMillis()),
                                "a",
                                hereId,
                                HERE,
                                name,
                                thereId,
                                THERE))
                .redirectError(ProcessBuilder.Redirect.INHERIT);
    }

    private RecordingLinkListener start(NetworkThread machine, String name, String id)
            throws Exception {
        var identity = authority.identity(subject(name, id), List.of(), Instant.now());
        RecordingLinkListener events = new RecordingLinkListener();
        Links links = machine.run(() -> Links.start(identity, SETTINGS, events));
        open.add(links);
        links.setPeers(
                List.of(
                        LinkProcess.peer("a", hereId, HERE, PORT),
                        LinkProcess.peer("b", thereId, THERE, PORT)));
        return events;
    }

    private static NodeSubject subject(String name, String id) {
        return new NodeSubject("demo", name, UUID.fromString(id));
    }

    private NetworkThread opened(NetworkThread machine) {
        open.add(machine);
        return machine;
    }
}
