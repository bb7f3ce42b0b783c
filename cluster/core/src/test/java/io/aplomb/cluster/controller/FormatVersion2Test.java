package io.aplomb.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.document.DocumentCommand;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Pins the bytes that cluster version 2 adds, like {@link FormatVersion1Test}. */
class FormatVersion2Test {
    private static final List<Command> COMMANDS =
            CodecTest.commands().filter(command -> command.requiredVersion() == 2).toList();

    @Test
    void entries_keepTheirBytes() throws IOException {
        FormatVersion1Test.assertCovers(
                COMMANDS.stream()
                        .filter(Command.ChangeDocument.class::isInstance)
                        .map(command -> ((Command.ChangeDocument) command).command())
                        .toList(),
                DocumentCommand.class);

        FormatVersion1Test.assertPinned(
                "../version-2/entries.hex", COMMANDS, CommandCodec::encode, CommandCodec::decode);
    }

    @Test
    void snapshot_keepsItsBytes() throws IOException {
        TransitionFixture cluster = new TransitionFixture();
        for (String node : TransitionFixture.NODES) {
            cluster.commit(new Command.AnnounceVersions(node, new VersionRange(1, 2)));
        }
        cluster.configure(TransitionFixture.clone("db", "promotable=true"), "");
        cluster.commit(new Command.SetAttribute("n2", "master-db", "10"));
        cluster.settle();
        COMMANDS.forEach(cluster::commit);
        ClusterState state =
                ClusterState.initial(cluster.state.membership())
                        .with(new ClusterVersion(2, Map.of()))
                        .with(cluster.state.routes())
                        .with(cluster.state.documents())
                        .withSecrets(cluster.state.secrets())
                        .withResourceState(
                                "db",
                                Objects.requireNonNull(cluster.state.resourceStates().get("db")));
        assertThat(state.routes().routes()).hasSize(6);
        assertThat(state.documents().byName()).hasSize(1);
        assertThat(state.secrets()).hasSize(1);

        FormatVersion1Test.assertPinned(
                "../version-2/snapshot.hex",
                List.of(state),
                StateCodec::encode,
                StateCodec::decode);
    }

    @Test
    void commands_areRefused_inAClusterOfVersion1() {
        ClusterState state = CodecTest.fullState();
        for (Command command : COMMANDS) {
            LogInterpreter.Outcome outcome =
                    new LogInterpreter(VersionRange.SUPPORTED)
                            .apply(state, CommandCodec.encode(command));

            assertThat(outcome.state()).isSameAs(state);
            assertThat(outcome.reply().toString()).contains("requires cluster version 2");
        }
    }
}
