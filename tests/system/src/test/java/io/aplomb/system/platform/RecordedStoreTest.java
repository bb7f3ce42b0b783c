package io.aplomb.system.platform;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.CommandCodec;
import io.aplomb.cluster.controller.LogInterpreter;
import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.controller.StateCodec;
import io.aplomb.cluster.controller.VersionRange;
import io.aplomb.cluster.node.NodeFiles;
import io.aplomb.cluster.node.ValueType;
import io.aplomb.cluster.store.Member;
import io.aplomb.cluster.store.MemberId;
import io.aplomb.cluster.store.ReplicatedStateMachine;
import io.aplomb.cluster.store.Store;
import io.aplomb.cluster.store.StoreIdentity;
import io.aplomb.cluster.store.StoreListener;
import io.aplomb.cluster.store.StoreSettings;
import io.aplomb.cluster.store.StoreTimings;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.model.ReplicaSetCodec;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.platform.plan.History;
import io.aplomb.platform.plan.Journal;
import io.aplomb.platform.plan.JournalCodec;
import io.aplomb.system.RunsConcurrently;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.ProjectDirectory;
import io.aplomb.testkit.SlowTest;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that this build reads the store of a platform's witness in the formats of each cluster
 * version. See docs/internals/formats.md.
 */
@RunsConcurrently
@ParameterizedClass
@CsvSource({"1.0.tar.gz, 2, node1, 1", "version-3.tar.gz, 3, node2, 2"})
@SlowTest
class RecordedStoreTest {
    private static final Path STORES =
            ProjectDirectory.root().resolve("tests/system/src/test/stores");

    @Parameter(0)
    String archive = "";

    @Parameter(1)
    int clusterVersion;

    @Parameter(2)
    String primary = "";

    @Parameter(3)
    long epoch;

    @TempDir private Path directory;
    private StoreSettings settings;
    private Replica replica;

    @BeforeEach
    void unpack() throws Exception {
        SystemPrograms.run(
                "tar",
                "--no-same-owner",
                "-C",
                directory.toString(),
                "-xzf",
                STORES.resolve(archive).toString());
        Membership membership = new NodeFiles(directory).membership().orElseThrow();
        Path store = directory.resolve("store");
        StoreIdentity identity = Store.identity(store).orElseThrow();
        InetSocketAddress closedPort = new InetSocketAddress("127.0.0.1", 1);
        Map<MemberId, InetSocketAddress> routes =
                membership.members().stream()
                        .collect(toMap(m -> new MemberId(m.name(), m.identity()), _ -> closedPort));
        assertThat(routes).containsKey(identity.self());
        settings =
                new StoreSettings(
                        store,
                        identity.clusterId(),
                        new Member(identity.self(), "127.0.0.1", 1),
                        new InetSocketAddress("127.0.0.1", 0),
                        null,
                        StoreTimings.STANDARD,
                        routes);
        replica = new Replica(ClusterState.initial(membership));
    }

    @Test
    void store_opens_withItsVotersAndItsSnapshot() throws Exception {
        try (Store store = Store.open(settings, replica, new IgnoredEvents())) {
            Polling.await("the snapshot is read", () -> replica.restored, () -> "");
            assertThat(store.members().voters())
                    .extracting(Member::name)
                    .containsExactlyInAnyOrder("node1", "node2", "node3");
        }
    }

    @Test
    void snapshotAndLog_giveTheStateOfThePlatform() throws Exception {
        Store.rebuild(settings, replica);

        ClusterState state = replica.state;
        assertThat(replica.restored).isTrue();
        assertThat(replica.hasApplied).isTrue();
        assertThat(state.membership().cluster()).isEqualTo("portal");
        assertThat(state.clusterVersion().number()).isEqualTo(clusterVersion);
        assertThat(state.configuration().childOrEmpty("resources").children())
                .extracting(resource -> resource.id())
                .contains("entry-address", "web-node1-8080", "web-node2-8080");
        assertThat(state.documents().byName()).containsKey("haproxy.cfg");
        assertThat(state.secrets()).containsKey("database-password");

        ReplicaSet set =
                ValueType.of("Database", ReplicaSetCodec::encode, ReplicaSetCodec::decode)
                        .read(state, "database")
                        .orElseThrow();
        assertThat(set.primary()).isEqualTo(primary);
        assertThat(set.epoch()).isEqualTo(epoch);
        Journal journal =
                ValueType.of("platform", JournalCodec::encode, JournalCodec::decode)
                        .read(state, "journal")
                        .orElseThrow();
        assertThat(journal.entries().values()).isNotEmpty().allMatch(Journal.Entry::done);
        assertThat(ValueType.of("releases", History::encode, History::decode).readAll(state))
                .flatExtracting(History::releases)
                .extracting(History.Release::application)
                .containsOnly("web");
    }

    /** The state machine of a node, without the rest of the node. */
    private static final class Replica implements ReplicatedStateMachine {
        private final LogInterpreter interpreter = new LogInterpreter(VersionRange.SUPPORTED);
        private volatile ClusterState state;
        private volatile boolean restored;
        private volatile boolean hasApplied;

        Replica(ClusterState initial) {
            state = initial;
        }

        @Override
        public Applied apply(long term, long index, byte[] command) {
            LogInterpreter.Outcome outcome = interpreter.apply(state, command);
            state = outcome.state();
            hasApplied = true;
            return new Applied(CommandCodec.encode(outcome.reply()));
        }

        @Override
        public byte[] snapshot() {
            return StateCodec.encode(state);
        }

        @Override
        public void restore(byte[] snapshot) {
            state = interpreter.restore(snapshot);
            restored = true;
        }
    }

    private static final class IgnoredEvents implements StoreListener {
        @Override
        public void applied(long term, long index, byte[] command, byte[] reply) {}

        @Override
        public void becameLeader(long term) {}

        @Override
        public void becameFollower(Optional<MemberId> leader, long term) {}

        @Override
        public void failed(String reason) {}
    }
}
