package io.aplomb.platform.node;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.aplomb.base.command.CommandTable;
import io.aplomb.cluster.cib.CibWriter;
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
import io.aplomb.cluster.store.StoreSettings;
import io.aplomb.cluster.store.StoreTimings;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.host.rpc.Json;
import io.aplomb.platform.cli.PlatformBackup;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.NetworkPolicy;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.plan.History;
import io.aplomb.platform.plan.Journal;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.platform.plan.proto.JournalProto;
import io.aplomb.storage.backup.Backup;
import io.aplomb.storage.backup.Catalog;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.RestorePoint;
import io.aplomb.storage.backup.Snapshot;
import io.aplomb.storage.backup.node.RepositoryContents;
import io.aplomb.storage.restic.Dumps;
import io.aplomb.storage.restic.Repository;
import io.aplomb.storage.restic.Restic;
import io.aplomb.storage.restic.Supplement;
import io.aplomb.testkit.ProjectDirectory;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SlowTest;
import io.aplomb.testkit.SystemTest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that this build opens what each released commit has stored. The script {@code record},
 * beside the archives, has made them with those commits' programs.
 */
@ParameterizedClass
@CsvSource({"424c2ee4e, 2", "9cd82fb43, 3", "52eff2ce6, 4"})
@SlowTest
class ReleasedDataTest {
    private static final Path ARCHIVES =
            ProjectDirectory.root().resolve("platform/runtime/src/test/released");

    /** The copy of the platform file that only the reports of version 1.0.0-rc2 have read. */
    private static final String FILE_FOR_REPORTS = "platform-file/applied";

    @Parameter(0)
    String commit = "";

    @Parameter(1)
    int clusterVersion;

    @TempDir private Path directory;

    @BeforeEach
    void unpack() throws Exception {
        String archive = ARCHIVES.resolve(commit + ".tar.gz").toString();
        SystemPrograms.run("tar", "--no-same-owner", "-C", directory.toString(), "-xpzf", archive);
    }

    /** Returns the state that the recorded snapshot and log give. */
    private ClusterState replay() throws Exception {
        Membership membership = new NodeFiles(directory).membership().orElseThrow();
        StoreIdentity identity = Store.identity(directory.resolve("store")).orElseThrow();
        InetSocketAddress closedPort = new InetSocketAddress("127.0.0.1", 1);
        Replica replica = new Replica(ClusterState.initial(membership));
        Store.rebuild(
                new StoreSettings(
                        directory.resolve("store"),
                        identity.clusterId(),
                        new Member(identity.self(), "127.0.0.1", 1),
                        new InetSocketAddress("127.0.0.1", 0),
                        null,
                        StoreTimings.STANDARD,
                        membership.members().stream()
                                .collect(
                                        toMap(
                                                m -> new MemberId(m.name(), m.identity()),
                                                _ -> closedPort))),
                replica);
        return replica.state;
    }

    @Test
    void store_givesEveryValue() throws Exception {
        ClusterState state = replay();
        assertThat(state.clusterVersion().number()).isEqualTo(clusterVersion);
        assertThat(state.documents().byName()).containsKey("haproxy.cfg");
        assertThat(state.secrets()).containsKey("database-password");

        List<Object> values = new ArrayList<>();
        for (Object type : StoredTypes.all().values()) {
            if (type instanceof ValueType<?> stored) {
                values.addAll(stored.readAll(state));
            } else if (type instanceof RunValue<?> run
                    && state.resourceStates().containsKey("run/" + run.name())) {
                values.add(PlatformService.read(state, run));
            }
        }
        assertThat(values)
                .as("one for each key of %s", state.resourceStates().keySet())
                .hasSize(
                        (int)
                                state.resourceStates().entrySet().stream()
                                        .filter(it -> !it.getKey().equals(FILE_FOR_REPORTS))
                                        .filter(it -> !it.getValue().value().isEmpty())
                                        .count());
        assertThat(values.stream().anyMatch(NetworkPolicy.class::isInstance))
                .as("a network policy, which the first release lacks")
                .isEqualTo(clusterVersion > 2);
        assertThat(only(values, ReplicaSet.class).primary()).isEqualTo("node1");
        assertThat(only(values, Catalog.class).jobs())
                .allMatch(job -> job.lastVerified().isPresent())
                .extracting(Job::name)
                .containsExactlyInAnyOrder("database", "files", "state");
        assertThat(only(values, History.class).releases())
                .extracting(History.Release::application)
                .containsOnly("web");

        // The journal's decoder leaves out an operation that it does not know.
        ByteString journal =
                ValueType.<ByteString>of("platform", Function.identity(), Function.identity())
                        .read(state, RunValue.JOURNAL.name())
                        .orElseThrow();
        assertThat(only(values, Journal.class).entries().values())
                .hasSize(JournalProto.Journal.parseFrom(journal).getEntriesCount())
                .allMatch(Journal.Entry::done);
    }

    private static <T> T only(List<Object> values, Class<T> type) {
        List<T> found = values.stream().filter(type::isInstance).map(type::cast).toList();
        assertThat(found).as(type.getSimpleName()).hasSize(1);
        return found.getFirst();
    }

    @Test
    void release_reachesAnotherMachine_underTheDigestThatTheClusterRuns() throws Exception {
        Set<String> digests = Artifact.digestsIn(CibWriter.write(replay().configuration()));
        List<String> ofWeb =
                digests.stream()
                        .filter(it -> Files.exists(directory.resolve("releases/" + it + "/web")))
                        .toList();
        assertThat(ofWeb).hasSize(1);
        String digest = ofWeb.getFirst();
        Path other = directory.resolve("other");

        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        new Releases(directory.resolve("releases"))
                .send(new Artifact("web", "nobody", digest, "web", true), sent);
        new Releases(other).receive(digest, new ByteArrayInputStream(sent.toByteArray()));

        assertThat(other.resolve(digest + "/web/index.html")).isSymbolicLink().hasContent("Hello");
        assertThat(Files.getPosixFilePermissions(other.resolve(digest + "/web/serve")))
                .contains(PosixFilePermission.OWNER_EXECUTE);
    }

    @Test
    @SystemTest
    void backups_giveThePlatformFile_theSecrets_theFiles_andTheDatabase() throws Exception {
        RequiredTool.path("restic");
        String key = directory.resolve("key").toString();
        String location = directory.resolve("repository").toString();
        try (PlatformBackup backup =
                PlatformBackup.open(
                        CommandTable.get("rebuild")
                                .parse(List.of("--key", key, "--from", location)),
                        "test-" + directory.getFileName(),
                        new PrintStream(
                                OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8))) {
            Platform site = backup.source().contents().main();
            assertThat(backup.source().compile(site).platform().application("web")).isPresent();
            assertThat(backup.snapshots(site)).hasSize(2);
        }

        Repository repository = Repository.parse(key, Files.readString(Path.of(key))).at(location);
        try (Restic restic = Restic.open(repository, directory, directory.resolve("cache"))) {
            RepositoryContents contents =
                    RepositoryContents.read(restic, "old", OptionalLong.empty());
            assertThat(contents.secrets(point(contents, "state").backup()))
                    .containsKey("database-password");
            assertFiles(restic, point(contents, "files").backup());
            assertDatabase(contents, point(contents, "database"));
        }
    }

    private static RestorePoint point(RepositoryContents contents, String job) {
        return contents.point(job, OptionalLong.empty()).orElseThrow();
    }

    private void assertFiles(Restic restic, Backup backup) throws Exception {
        Path files = Files.createDirectory(directory.resolve("files"));
        String supplement = backup.details().supplement();
        restic.extract(
                backup.snapshot(),
                supplement.isEmpty()
                        ? Supplement.NONE
                        : Json.read(restic.readText(supplement), Supplement.class),
                files);

        assertThat(files.resolve("reports/first.txt")).hasContent("a recorded file");
        assertThat(
                        Files.isSameFile(
                                files.resolve("reports/first.txt"), files.resolve("linked.txt")))
                .isTrue();
    }

    private void assertDatabase(RepositoryContents contents, RestorePoint point) throws Exception {
        Path data = Files.createDirectory(directory.resolve("data"));
        Snapshot base =
                contents.snapshots().stream()
                        .filter(it -> it.isPartOf(point.backup()))
                        .findFirst()
                        .orElseThrow();
        new Dumps(contents.restic())
                .feed(
                        base,
                        List.of(
                                RequiredTool.path("mbstream").toString(),
                                "--extract",
                                "--directory=" + data));
        SystemPrograms.run(
                RequiredTool.path("mariadb-backup").toString(),
                "--defaults-file=" + data.resolve("backup-my.cnf"),
                "--prepare",
                "--target-dir=" + data);

        assertThat(data.resolve("portal/notes.ibd"))
                .content(StandardCharsets.ISO_8859_1)
                .contains("a recorded row");
        assertThat(point.log().snapshots()).as("the archived log").isNotEmpty();
    }

    /** The state machine of a node, without the rest of the node. */
    private static final class Replica implements ReplicatedStateMachine {
        private final LogInterpreter interpreter = new LogInterpreter(VersionRange.SUPPORTED);
        private volatile ClusterState state;

        Replica(ClusterState initial) {
            state = initial;
        }

        @Override
        public Applied apply(long term, long index, byte[] command) {
            LogInterpreter.Outcome outcome = interpreter.apply(state, command);
            state = outcome.state();
            return new Applied(CommandCodec.encode(outcome.reply()));
        }

        @Override
        public byte[] snapshot() {
            return StateCodec.encode(state);
        }

        @Override
        public void restore(byte[] snapshot) {
            state = interpreter.restore(snapshot);
        }
    }
}
