package io.aplomb.host.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.Outcome;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeskTest {

    private static final long OWN = ProcessHandle.current().pid();

    @TempDir private Path directory;
    private Path folder;
    private Map<String, String> environment;

    @BeforeEach
    void name() {
        folder = directory.resolve("run");
        environment = Map.of(RunFolder.VARIABLE, folder.toString());
    }

    /** A service with one virtual IP and an invalid configuration. */
    private record Clerk(String component, String virtualIp) implements Attendant {
        @Override
        public ProcessPart part() {
            return ProcessPart.of(component, List.of("/etc/" + component + ".conf"));
        }

        @Override
        public Optional<Outcome> act(Action action, String author) throws IOException {
            if (virtualIp.isEmpty()) {
                throw new IOException("the kernel refuses");
            }
            return action instanceof Action.HandOver(String asked) && asked.equals(virtualIp)
                    ? Optional.of(new Outcome(true, virtualIp + " handed over by " + author))
                    : Optional.empty();
        }

        @Override
        public Outcome reload() {
            return new Outcome(false, "line 3: unknown word");
        }

        @Override
        public Outcome check(Path file, byte[] octets) {
            return new Outcome(octets.length == 2, file + " of " + octets.length);
        }
    }

    @Test
    void processes_ofOneMachine_areFoundAndDoWhatConcernsThem() throws IOException {
        try (Desk _ = Desk.open(environment, "vrrp", new Clerk("vrrp", "VI_1"));
                Desk _ = Desk.open(environment, "vrrp", new Clerk("vrrp", "VI_2"));
                Desk _ = Desk.open(environment, "proxy", new Clerk("proxy", "none"))) {
            Desks desks = new Desks(environment);

            assertThat(desks.parts())
                    .extracting(ProcessPart::component)
                    .containsExactly("proxy", "vrrp", "vrrp");
            assertThat(desks.act(new Action.HandOver("VI_2"), "anna"))
                    .contains(new Outcome(true, "VI_2 handed over by anna"));
            assertThat(desks.act(new Action.HandOver("VI_3"), "anna")).isEmpty();
            assertThat(desks.reload(OWN)).isEqualTo(new Outcome(false, "line 3: unknown word"));
            assertThat(desks.check(OWN, Path.of("/a b"), new byte[] {'\n', (byte) 0xe9}))
                    .isEqualTo(new Outcome(true, "/a b of 2"));
            assertThatThrownBy(() -> desks.reload(1)).hasMessageContaining("no process 1");
        }
        assertThat(new Desks(environment).parts()).isEmpty();
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void action_thatFails_isToldAsNotDone() {
        try (Desk _ = Desk.open(environment, "vrrp", new Clerk("vrrp", ""))) {
            assertThat(new Desks(environment).act(new Action.HandOver("VI_1"), "anna"))
                    .contains(new Outcome(false, "the kernel refuses"));
        }
    }

    @Test
    void socket_ofAKilledProcess_tellsOfItsDeathUntilItHasASuccessor() throws Exception {
        Process ended = new ProcessBuilder("true").start();
        assertThat(ended.waitFor()).isZero();
        RunFolder.make(folder);
        Path left = folder.resolve("proxy-" + ended.pid() + ".sock");
        try (ServerSocketChannel socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.bind(UnixDomainSocketAddress.of(left));
        }
        assertThat(left).exists();

        try (Desk _ = Desk.open(environment, "vrrp", new Clerk("vrrp", "VI_1"))) {
            assertThat(new Desks(environment).dead()).containsExactly("proxy");
        }
        try (Desk _ = Desk.open(environment, "proxy", new Clerk("proxy", "VI_1"))) {
            assertThat(new Desks(environment).dead()).isEmpty();
            assertThat(left).doesNotExist();
            assertThat(new Desks(environment).parts()).hasSize(1);
        }
    }

    @Test
    void folder_thatOthersMayWriteTo_isNotUsed() throws IOException {
        Files.createDirectory(folder);
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));

        try (Desk _ = Desk.open(environment, "vrrp", new Clerk("vrrp", "VI_1"))) {
            assertThat(folder).isEmptyDirectory();
        }
    }

    @Test
    void folder_byTheEnvironment() {
        assertThat(RunFolder.of(Map.of("APLOMB_RUN", "off"))).isEmpty();
        assertThat(RunFolder.of(Map.of("APLOMB_STATE", "/srv/n1")))
                .contains(Path.of("/srv/n1/desks"));
        assertThat(RunFolder.of(Map.of("APLOMB_STATE", "/srv/n1", "APLOMB_RUN", "/srv/run")))
                .contains(Path.of("/srv/run"));
    }
}
