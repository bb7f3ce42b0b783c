package io.aplomb.doctor.hostconfig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.base.Diagnostics;
import io.aplomb.doctor.check.NetworkChecks;
import io.aplomb.doctor.facts.ClockStatus;
import io.aplomb.doctor.facts.Configurations;
import io.aplomb.doctor.facts.Firewall;
import io.aplomb.doctor.facts.Firewall.Chain;
import io.aplomb.doctor.facts.Firewall.Verdict;
import io.aplomb.doctor.facts.HostEnvironment;
import io.aplomb.doctor.facts.KernelSettings;
import io.aplomb.doctor.facts.MachineFacts;
import io.aplomb.doctor.facts.MemoryInfo;
import io.aplomb.doctor.facts.NodeSummary;
import io.aplomb.doctor.gather.ConfigurationReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests changes to a machine that must balance a virtual IP behind a closed firewall. */
final class SystemChangesTest {
    private static final OffsetDateTime NOW = OffsetDateTime.parse("2026-12-19T01:00:00Z");
    private static final HostItem HOSTS = HostItem.file(DesiredHostState.HOSTS);
    private static final HostItem NONLOCAL = HostItem.setting(NetworkChecks.NONLOCAL_V4);
    private static final String PROXY =
            """
            defaults
                mode http
                timeout connect 1s
                timeout client 9s
                timeout server 9s
            listen web
                bind 10.0.0.100:80
                server a 10.0.0.1:80 check
            """;
    private static final String OVERRIDES =
            """
            hostname lb1
            host 10.0.0.9 backup
            open udp 514
            user checks
            """;

    @TempDir private Path directory;

    private final Machine machine = new Machine();

    /** In-memory items, one of which can be made to fail. */
    private static final class Machine implements HostItems {
        private final Map<HostItem, String> texts = new HashMap<>();
        private @Nullable HostItem refusing;
        private int writesLeft = Integer.MAX_VALUE;

        Machine() {
            // The last line has no terminator, as is common after manual edits.
            texts.put(HOSTS, "127.0.0.1 localhost\n127.0.1.1 lb1");
            texts.put(HostItem.file(DesiredHostState.RULES.getFirst()), "flush ruleset\n");
            texts.put(NONLOCAL, "0\n");
            texts.put(HostItem.setting(DesiredHostState.HOST_NAME), "debian\n");
            texts.put(HostItem.file(DesiredHostState.HOST_NAME_FILE), "lb1.example.org\n");
        }

        @Override
        public @Nullable String read(HostItem item) {
            return texts.get(item);
        }

        @Override
        public void write(HostItem item, @Nullable String text) throws IOException {
            if (item.equals(refusing) || writesLeft-- <= 0) {
                throw new IOException("refused: " + item.label());
            }
            if (text == null) {
                texts.remove(item);
            } else {
                texts.put(item, text);
            }
        }
    }

    private SystemChanges changes() {
        return new SystemChanges(machine, new UndoLog(directory.resolve("undo")));
    }

    private List<HostChange> plan() throws Exception {
        Path file = Files.writeString(directory.resolve("haproxy.cfg"), PROXY);
        Configurations read = ConfigurationReader.ofMachine("lb1", false).read(List.of(file), NOW);
        Chain closed = new Chain("inet filter", "input", true, Verdict.DROP, List.of());
        MachineFacts facts =
                new MachineFacts(
                        new NodeSummary("lb1", "1.0", 0, 0, "UTC", List.of()),
                        new ClockStatus(true, List.of()),
                        new KernelSettings(Map.of()),
                        new MemoryInfo(1, 1),
                        new HostEnvironment(List.of(), List.of(), List.of(), Map.of()),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        new Firewall("nftables", List.of(closed)),
                        read);
        HostOverrides overrides = HostOverrides.read("system.conf", OVERRIDES, new Diagnostics());
        return changes().plan(DesiredHostState.of(facts, overrides, machine::read).texts());
    }

    @Test
    void apply_isIdempotent_andUndoRestoresEverything() throws Exception {
        Map<HostItem, String> before = Map.copyOf(machine.texts);

        changes().apply(plan(), "now");

        assertThat(machine.texts)
                .containsEntry(NONLOCAL, "1\n")
                .containsEntry(HostItem.setting(DesiredHostState.HOST_NAME), "lb1\n")
                .containsEntry(HostItem.file(DesiredHostState.HOST_NAME_FILE), "lb1.example.org\n")
                .containsEntry(HostItem.account("checks"), "checks\n")
                .containsEntry(
                        HostItem.openings(),
                        "inet filter input tcp 80\ninet filter input udp 514\n");
        assertThat(machine.texts.get(HOSTS)).contains("10.0.0.9 backup\n");
        assertThat(plan()).isEmpty();

        assertThat(changes().undo()).isPresent();
        assertThat(machine.texts).isEqualTo(before);
        assertThat(changes().undo()).isEmpty();
    }

    @Test
    void failedChange_rollsEverythingBack() throws Exception {
        Map<HostItem, String> before = Map.copyOf(machine.texts);
        machine.refusing = HostItem.account("checks");

        List<HostChange> plan = plan();

        assertThatThrownBy(() -> changes().apply(plan, "now")).hasMessage("refused: user checks");
        assertThat(machine.texts).isEqualTo(before);
        assertThat(changes().undo()).isEmpty();
    }

    @Test
    void fileModifiedSinceApply_isKeptByUndo() throws Exception {
        changes().apply(plan(), "now");
        machine.texts.put(HOSTS, "10.0.0.1 mine\n");

        assertThat(changes().undo().orElseThrow().kept()).containsExactly(HOSTS);

        assertThat(machine.texts)
                .containsEntry(HOSTS, "10.0.0.1 mine\n")
                .containsEntry(NONLOCAL, "0\n");
    }

    @Test
    void missingEndMarker_keepsTheFollowingLines() {
        String whole = MarkedBlock.prepend("127.0.0.1 localhost\n", List.of("10.0.0.9 backup"));
        String damaged = whole.replaceFirst("# end .*\n", "");

        assertThat(MarkedBlock.without(whole)).isEqualTo("127.0.0.1 localhost\n");
        assertThat(MarkedBlock.without(damaged)).isEqualTo(damaged);
    }

    @Test
    void apply_whoseRollbackFails_saysSo_andCanBeUndoneLater() throws Exception {
        Map<HostItem, String> before = Map.copyOf(machine.texts);
        machine.writesLeft = 1;
        assertThatThrownBy(() -> changes().apply(plan(), "now"))
                .hasMessageContaining("1 earlier change(s) could not be undone");

        machine.writesLeft = Integer.MAX_VALUE;
        assertThat(changes().undo()).isPresent();
        assertThat(machine.texts).isEqualTo(before);
    }
}
