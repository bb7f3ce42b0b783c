package io.aplomb.doctor.hostconfig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.base.Diagnostics;
import io.aplomb.doctor.check.NetworkChecks;
import io.aplomb.doctor.facts.Card;
import io.aplomb.doctor.facts.Clock;
import io.aplomb.doctor.facts.Configurations;
import io.aplomb.doctor.facts.Firewall;
import io.aplomb.doctor.facts.Firewall.Chain;
import io.aplomb.doctor.facts.Firewall.Verdict;
import io.aplomb.doctor.facts.Kernel;
import io.aplomb.doctor.facts.MachineFacts;
import io.aplomb.doctor.facts.Memory;
import io.aplomb.doctor.facts.Surroundings;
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
    private static final Item HOSTS = Item.file(WantedSystem.HOSTS);
    private static final Item NONLOCAL = Item.setting(NetworkChecks.NONLOCAL_V4);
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
    private static final String WISHES =
            """
            hostname lb1
            host 10.0.0.9 backup
            open udp 514
            user checks
            """;

    @TempDir private Path folder;

    private final Machine machine = new Machine();

    /** In-memory items, one of which can be made to fail. */
    private static final class Machine implements Items {
        private final Map<Item, String> texts = new HashMap<>();
        private @Nullable Item refusing;

        Machine() {
            // The last line has no terminator, as is common after manual edits.
            texts.put(HOSTS, "127.0.0.1 localhost\n127.0.1.1 lb1");
            texts.put(Item.file(WantedSystem.RULES.getFirst()), "flush ruleset\n");
            texts.put(NONLOCAL, "0\n");
            texts.put(Item.setting(WantedSystem.HOST_NAME), "debian\n");
            texts.put(Item.file(WantedSystem.HOST_NAME_FILE), "lb1.example.org\n");
        }

        @Override
        public @Nullable String read(Item item) {
            return texts.get(item);
        }

        @Override
        public void write(Item item, @Nullable String text) throws IOException {
            if (item.equals(refusing)) {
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
        return new SystemChanges(machine, new UndoFolder(folder.resolve("undo")));
    }

    private List<Change> plan() throws Exception {
        Path file = Files.writeString(folder.resolve("haproxy.cfg"), PROXY);
        Configurations read = ConfigurationReader.ofMachine("lb1", false).read(List.of(file), NOW);
        Chain closed = new Chain("inet filter", "input", true, Verdict.DROP, List.of());
        MachineFacts facts =
                new MachineFacts(
                        new Card("lb1", "1.0", 0, 0, "UTC", List.of()),
                        new Clock(true, List.of()),
                        new Kernel(Map.of()),
                        new Memory(1, 1),
                        new Surroundings(List.of(), List.of()),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        new Firewall("nftables", List.of(closed)),
                        read);
        Wishes wishes = Wishes.read("system.conf", WISHES, new Diagnostics());
        return changes().plan(WantedSystem.of(facts, wishes, machine::read).texts());
    }

    @Test
    void applied_nothingIsLeftToChange_andUndoneAllIsAsItWas() throws Exception {
        Map<Item, String> before = Map.copyOf(machine.texts);

        changes().apply(plan(), "now");

        assertThat(machine.texts)
                .containsEntry(NONLOCAL, "1\n")
                .containsEntry(Item.setting(WantedSystem.HOST_NAME), "lb1\n")
                .containsEntry(Item.file(WantedSystem.HOST_NAME_FILE), "lb1.example.org\n")
                .containsEntry(Item.account("checks"), "checks\n")
                .containsEntry(
                        Item.openings(), "inet filter input tcp 80\ninet filter input udp 514\n");
        assertThat(machine.texts.get(HOSTS)).contains("10.0.0.9 backup\n");
        assertThat(plan()).isEmpty();

        assertThat(changes().undo()).isPresent();
        assertThat(machine.texts).isEqualTo(before);
        assertThat(changes().undo()).isEmpty();
    }

    @Test
    void somethingIsRefused_allIsAsItWas() throws Exception {
        Map<Item, String> before = Map.copyOf(machine.texts);
        machine.refusing = Item.account("checks");

        List<Change> plan = plan();

        assertThatThrownBy(() -> changes().apply(plan, "now")).hasMessage("refused: user checks");
        assertThat(machine.texts).isEqualTo(before);
        assertThat(changes().undo()).isEmpty();
    }

    @Test
    void somebodyHasChangedAFileSince_undoLeavesIt() throws Exception {
        changes().apply(plan(), "now");
        machine.texts.put(HOSTS, "10.0.0.1 mine\n");

        assertThat(changes().undo().orElseThrow().kept()).containsExactly(HOSTS);

        assertThat(machine.texts)
                .containsEntry(HOSTS, "10.0.0.1 mine\n")
                .containsEntry(NONLOCAL, "0\n");
    }

    @Test
    void lastLineOfTheBlockIsMissing_nothingBehindItIsLost() {
        String whole = MarkedBlock.first("127.0.0.1 localhost\n", List.of("10.0.0.9 backup"));
        String damaged = whole.replaceFirst("# end .*\n", "");

        assertThat(MarkedBlock.without(whole)).isEqualTo("127.0.0.1 localhost\n");
        assertThat(MarkedBlock.without(damaged)).isEqualTo(damaged);
    }
}
