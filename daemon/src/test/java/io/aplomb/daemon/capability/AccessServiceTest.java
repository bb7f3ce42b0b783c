package io.aplomb.daemon.capability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.VersionRange;
import io.aplomb.console.access.Credential;
import io.aplomb.console.access.Role;
import io.aplomb.console.access.TokenStore;
import io.aplomb.console.audit.AuditEntry;
import io.aplomb.console.audit.AuditLog;
import io.aplomb.daemon.access.MachineAccess;
import io.aplomb.daemon.machine.FakeNode;
import io.aplomb.host.rpc.CallFailedException;
import io.aplomb.host.rpc.Operations;
import io.aplomb.host.rpc.Transport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the services of two machines, which share a fake node. */
class AccessServiceTest {
    private static final Credential KEY =
            Credential.ofKey("amelie", Role.VIEWER, 1, "ssh-ed25519 AAAA");

    @TempDir private Path directory;
    private final FakeNode node = new FakeNode();
    private final Map<String, Operations> handlers = new HashMap<>();
    private final Transport machines =
            (name, call) ->
                    Optional.ofNullable(handlers.get(name))
                            .orElseThrow(() -> CallFailedException.unavailable("it is off"))
                            .handle(call);
    private AccessService first;

    @BeforeEach
    void startBoth() {
        node.apply(new Command.AnnounceVersions("node1", VersionRange.SUPPORTED));
        node.apply(new Command.AnnounceVersions("node2", VersionRange.SUPPORTED));
        first = start("node1");
        start("node2");
    }

    private AccessService start(String name) {
        AccessService service = new AccessService(directory.resolve(name));
        service.follow(() -> Optional.of(node));
        service.addHandlers(handlers.computeIfAbsent(name, _ -> new Operations()));
        return service;
    }

    private TokenStore tokens(String machine) throws IOException {
        return new TokenStore(directory.resolve(machine + "/console"));
    }

    private Path keys(String machine) {
        return directory.resolve(machine + "/console/authorized_keys");
    }

    @Test
    void changes_reachEveryMachine_withTheTokensFromBeforeTheCluster() throws Exception {
        tokens("node1").createInitialToken();

        assertThat(first.add(KEY, machines).done()).isTrue();
        assertThat(tokens("node2").all()).map(Credential::name).containsExactly("admin", "amelie");
        assertThat(keys("node2")).content().contains(KEY.hash());
        assertThat(
                        first.add(
                                        Credential.ofKey(
                                                "admin", Role.VIEWER, 1, "ssh-ed25519 BBBB"),
                                        machines)
                                .done())
                .isFalse();

        assertThat(first.remove("amelie", machines))
                .isEqualTo(new MachineAccess.Outcome(true, List.of()));
        assertThat(tokens("node2").all()).map(Credential::name).containsExactly("admin");
        assertThat(keys("node2")).isEmptyFile();
        assertThat(first.remove("amelie", machines).done()).isFalse();
    }

    @Test
    void removal_withAMachineDown_namesIt() throws Exception {
        first.add(KEY, machines);
        handlers.remove("node2");

        assertThat(first.remove("amelie", machines).warnings())
                .singleElement()
                .asString()
                .startsWith("node2: it has not confirmed");
        assertThat(tokens("node1").all()).isEmpty();
    }

    @Test
    void keyThatHasAShellOnAMachineThatWasOff_isAProblemOfThatMachine() throws Exception {
        handlers.remove("node2");
        first.add(KEY, machines);
        Files.createDirectories(directory.resolve("node2/console"));
        Files.writeString(keys("node2"), "ssh-ed25519 AAAA amelie@laptop\n");
        AccessService second = start("node2");

        first.add(Credential.ofKey("marie", Role.VIEWER, 1, "ssh-ed25519 BBBB"), machines);

        assertThat(second.problems()).singleElement().asString().contains("'amelie'");
        assertThat(first.problems()).isEmpty();
    }

    @Test
    void keyThatHasAShellOnSomeMachine_isRefused() throws IOException {
        Files.createDirectories(directory.resolve("node2/console"));
        Files.writeString(keys("node2"), "ssh-ed25519 AAAA amelie@laptop\n");

        assertThatThrownBy(() -> first.add(KEY, machines)).hasMessageContaining("on node2 already");
        assertThat(tokens("node1").all()).isEmpty();
    }

    @Test
    void auditLog_hasTheEntriesOfBothMachines_newestFirst() throws IOException {
        AuditLog.Author author = new AuditLog.Author("marie", "", "terminal");
        AuditLog other = new AuditLog(Files.createDirectories(directory.resolve("node2/console")));
        other.record(author, 1_000, "first", "done");
        other.record(author, 3_000, "third", "done");
        List<AuditEntry> others = List.of(first.otherAudits(9, machines));
        AuditLog own = new AuditLog(directory.resolve("node1/console"), _ -> others);
        own.record(author, 2_000, "second", "done");

        assertThat(own.newestOfCluster(2)).map(AuditEntry::what).containsExactly("third", "second");
    }
}
