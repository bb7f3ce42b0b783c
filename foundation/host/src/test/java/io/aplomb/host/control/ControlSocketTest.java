package io.aplomb.host.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.linux.ProcessTable;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.StaleSocket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ControlSocketTest {

    private static final long OWN = ProcessHandle.current().pid();

    @TempDir private Path directory;
    private Path folder;
    private Map<String, String> environment;

    @BeforeEach
    void name() {
        folder = directory.resolve("run");
        environment = Map.of(RuntimeDirectory.VARIABLE, folder.toString());
    }

    /** A service with one virtual IP and an invalid configuration. */
    private record FakeService(String component, String virtualIp) implements ManagedService {
        @Override
        public ProcessStatusReport status() {
            return ProcessStatusReport.of(component, List.of("/etc/" + component + ".conf"));
        }

        @Override
        public Optional<ActionOutcome> act(Action action, String author) throws IOException {
            if (virtualIp.isEmpty()) {
                throw new IOException("the kernel refuses");
            }
            return action instanceof Action.HandOver(String requests) && requests.equals(virtualIp)
                    ? Optional.of(new ActionOutcome(true, virtualIp + " handed over by " + author))
                    : Optional.empty();
        }

        @Override
        public ActionOutcome reload() {
            return new ActionOutcome(false, "line 3: unknown word");
        }

        @Override
        public ActionOutcome check(Path file, byte[] content) {
            return new ActionOutcome(content.length == 2, file + " of " + content.length);
        }
    }

    @Test
    void processes_ofOneMachine_areFoundAndHandleTheirActions() throws IOException {
        try (ControlSocket _ =
                        ControlSocket.open(environment, "vrrp", new FakeService("vrrp", "VI_1"));
                ControlSocket _ =
                        ControlSocket.open(environment, "vrrp", new FakeService("vrrp", "VI_2"));
                ControlSocket _ =
                        ControlSocket.open(
                                environment, "proxy", new FakeService("proxy", "none"))) {
            ControlSocketDirectory sockets = new ControlSocketDirectory(environment);

            assertThat(sockets.statuses())
                    .extracting(ProcessStatusReport::component)
                    .containsExactly("proxy", "vrrp", "vrrp");
            assertThat(sockets.act(new Action.HandOver("VI_2"), "anna"))
                    .contains(new ActionOutcome(true, "VI_2 handed over by anna"));
            assertThat(sockets.act(new Action.HandOver("VI_3"), "anna")).isEmpty();
            ManagedService service = sockets.running().getFirst().service();
            assertThat(service).isNotInstanceOf(FakeService.class);
            assertThat(service.reload())
                    .isEqualTo(new ActionOutcome(false, "line 3: unknown word"));
            assertThat(service.check(Path.of("/a b"), new byte[] {'\n', (byte) 0xe9}))
                    .isEqualTo(new ActionOutcome(true, "/a b of 2"));
        }
        assertThat(new ControlSocketDirectory(environment).statuses()).isEmpty();
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void hostedComponents_ofOneProcess_areCalledDirectly(@TempDir Path run) {
        Map<String, String> environment = Map.of(RuntimeDirectory.VARIABLE, run.toString());
        ManagedService first = new FakeService("mon", "none");
        ManagedService second = new FakeService("proxy", "none");
        try (ControlSocket _ = ControlSocket.openHosted(environment, "mon", first);
                ControlSocket _ = ControlSocket.openHosted(environment, "proxy", second)) {
            assertThat(new ControlSocketDirectory(environment).running())
                    .extracting(ControlSocketDirectory.Running::service)
                    .containsExactly(first, second);
        }
    }

    @Test
    void action_thatFails_isReportedAsNotDone() {
        try (ControlSocket _ =
                ControlSocket.open(environment, "vrrp", new FakeService("vrrp", ""))) {
            assertThat(
                            new ControlSocketDirectory(environment)
                                    .act(new Action.HandOver("VI_1"), "anna"))
                    .contains(new ActionOutcome(false, "the kernel refuses"));
        }
    }

    @Test
    void socket_ofAKilledProcess_marksItDeadUntilReplaced() throws Exception {
        Process ended = new ProcessBuilder("true").start();
        assertThat(ended.waitFor()).isZero();
        RuntimeDirectory.create(folder);
        Path left = folder.resolve("proxy-" + ended.pid() + ".sock");
        StaleSocket.create(left);
        assertThat(left).exists();

        try (ControlSocket _ =
                ControlSocket.open(environment, "vrrp", new FakeService("vrrp", "VI_1"))) {
            assertThat(new ControlSocketDirectory(environment).dead()).containsExactly("proxy");
        }
        try (ControlSocket _ =
                ControlSocket.open(environment, "proxy", new FakeService("proxy", "VI_1"))) {
            assertThat(new ControlSocketDirectory(environment).dead()).isEmpty();
            assertThat(left).doesNotExist();
            assertThat(new ControlSocketDirectory(environment).statuses()).hasSize(1);
        }
    }

    @Test
    void socket_ofAZombie_isStale() throws Exception {
        Process parent =
                new ProcessBuilder("sh", "-c", "sleep 600 & echo $!; exec sleep 600").start();
        try {
            int pid = Integer.parseInt(parent.inputReader().readLine());
            Polling.await(
                    "a parent that does not reap",
                    () -> parent.info().command().orElse("").endsWith("sleep"),
                    parent::toString);
            ProcessHandle.of(pid).orElseThrow().destroyForcibly();
            Polling.await(
                    "the zombie", () -> ProcessTable.running(pid).isEmpty(), parent::toString);
            RuntimeDirectory.create(folder);
            StaleSocket.create(folder.resolve("cache-" + pid + ".sock"));

            ControlSocketDirectory directory = new ControlSocketDirectory(environment);
            assertThat(directory.dead()).containsExactly("cache");
            assertThat(directory.cache(List.of("stat"))).isEmpty();
            assertThat(ProcessTable.status(pid)).isPresent();
        } finally {
            parent.destroyForcibly();
        }
    }

    @Test
    void directory_thatOthersMayWriteTo_isNotUsed() throws IOException {
        Files.createDirectory(folder);
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));

        try (ControlSocket _ =
                ControlSocket.open(environment, "vrrp", new FakeService("vrrp", "VI_1"))) {
            assertThat(folder).isEmptyDirectory();
        }
    }

    @Test
    void socket_inTheDirectoryOfAnotherUser_isNotBelieved() throws IOException {
        Path foreign = Files.createTempDirectory(Path.of("/tmp"), "aplomb-");
        Map<String, String> named = Map.of(RuntimeDirectory.VARIABLE, foreign.toString());
        try (ControlSocket _ =
                ControlSocket.open(named, "forged", new FakeService("forged", "VI_1"))) {
            assertThat(new ControlSocketDirectory(named).statuses()).hasSize(1);
            assertThat(new ControlSocketDirectory(Map.of()).statuses())
                    .noneMatch(status -> status.component().equals("forged"));
        } finally {
            Files.delete(foreign);
        }
    }

    @Test
    void directory_dependsOnTheEnvironment() {
        assertThat(RuntimeDirectory.of(Map.of("APLOMB_RUN", "off"))).isEmpty();
        assertThat(RuntimeDirectory.of(Map.of("APLOMB_STATE", "/srv/n1")))
                .contains(Path.of("/srv/n1/control"));
        assertThat(RuntimeDirectory.of(Map.of("APLOMB_STATE", "/srv/n1", "APLOMB_RUN", "/srv/run")))
                .contains(Path.of("/srv/run"));
    }
}
