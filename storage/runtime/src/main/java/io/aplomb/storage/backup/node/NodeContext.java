package io.aplomb.storage.backup.node;

import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.agent.Mounts;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.controller.StoredSecret;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.pki.SecretCipher;
import io.aplomb.cluster.secret.SecretSource;
import io.aplomb.host.backup.DatabaseCatalog;
import io.aplomb.storage.backup.Backup;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.Source;
import io.aplomb.storage.restic.GuardedDirectory;
import io.aplomb.storage.restic.Repository;
import io.aplomb.storage.restic.Restic;
import io.aplomb.storage.volume.DirectReading;
import io.aplomb.storage.volume.Volume;
import io.aplomb.storage.volume.node.VolumeResources;
import io.aplomb.storage.volume.node.VolumeSeeding;
import io.aplomb.storage.volume.node.VolumeStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The cluster node on which backups run, and the things that they reach through it. Thread-safe.
 *
 * @param state the node's state directory
 * @param configuration the daemon's configuration directory
 */
public record NodeContext(
        ClusterNode node,
        Path state,
        Path configuration,
        DatabaseCatalog databases,
        BackupClient peers,
        VolumeSeeding.Factory seedings) {
    /** Returns the catalog's store. */
    public CatalogStore store() {
        return new CatalogStore(node);
    }

    /** Returns the values of the cluster's secrets. */
    public SecretSource secrets() {
        return SecretSource.of(node::state, state);
    }

    /** Commits a secret. */
    public void storeSecret(String name, String value) throws IOException, InterruptedException {
        StoredSecret secret =
                new StoredSecret(
                        SecretCipher.load(state).encrypt(name, value),
                        "aplomb backup",
                        System.currentTimeMillis());
        store().submit(new Command.SetSecret(name, secret, null));
    }

    /** Prepares the commands for a repository. */
    public Restic open(Repository repository) throws IOException, InterruptedException {
        Path cache = cacheDirectory();
        for (Path each : List.of(runDirectory(), cache)) {
            Files.createDirectories(
                    each,
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rwx------")));
        }
        return Restic.open(repository, runDirectory(), cache);
    }

    Path cacheDirectory() {
        return state.resolve("backup-cache");
    }

    Path runDirectory() {
        return AgentPaths.of(node.self(), state).run().resolve("aplomb-backups");
    }

    /** Returns the online nodes that can run resources. */
    public List<String> workers() {
        ClusterState now = node.state();
        return now.membership().members().stream()
                .filter(Member::runsResources)
                .map(Member::name)
                .filter(now::isUp)
                .toList();
    }

    /** Returns the node that reads a source now, or empty if none can. */
    public Optional<String> reader(Source source) {
        return readers(source).stream().findFirst();
    }

    private List<String> readers(Source source) {
        List<String> nodes =
                switch (source) {
                    case Source.Database(String set) ->
                            databases.find(set).map(DatabaseCatalog.Description::primary).stream()
                                    .toList();
                    case Source.SharedVolume(String name) ->
                            new VolumeResources(node.state()).runningOn(name);
                    case Source.Directory directory -> directory.nodes();
                    case Source.Cluster _ -> workers();
                };
        return nodes.stream().filter(node.state()::isUp).toList();
    }

    /**
     * Returns the node that makes a job's next backup. For a database, that is a replica if
     * possible. After a failure, the nodes that have the same data take turns, in case only one of
     * them is at fault.
     */
    public Optional<String> copier(Job job) {
        Source source = job.settings().source();
        if (source instanceof Source.SharedVolume || source instanceof Source.Cluster) {
            List<String> all =
                    source instanceof Source.SharedVolume(String name)
                            ? fastestFirst(job, name)
                            : readers(source);
            return all.stream().skip(job.lastingFailures() % Math.max(1, all.size())).findFirst();
        }
        return source instanceof Source.Database(String set) && job.attempts().failures() % 2 == 0
                ? databases.replica(set).filter(node.state()::isUp).or(() -> reader(source))
                : reader(source);
    }

    /**
     * Returns the readers of a volume, beginning with those that can read their own brick. Among
     * these, the node of the last backup comes first, because another reads all files again.
     */
    private List<String> fastestFirst(Job job, String name) {
        VolumeStore store = new VolumeStore(node);
        Optional<Volume> volume = store.find(name).map(store::reachable);
        Predicate<String> hasBrick =
                reader ->
                        volume.flatMap(it ->
                                        DirectReading.wholeCopy(it, reader)
                                                .filter(brick ->
                                                        DirectReading.isCandidate(it, brick)))
                                .isPresent();
        String last = job.lastVerified().map(Backup::node).orElse("");
        return readers(job.settings().source()).stream()
                .sorted(
                        Comparator.comparing((String each) -> !hasBrick.test(each))
                                .thenComparing(each -> !each.equals(last)))
                .toList();
    }

    /** Returns the local directory of a volume or a directory. */
    GuardedDirectory directory(Source source) throws IOException {
        if (source instanceof Source.SharedVolume(String name)) {
            Optional<Path> path = new VolumeResources(node.state()).directory(name).map(Path::of);
            if (path.isEmpty()
                    || Mounts.read()
                            .at(path.get())
                            .filter(mount -> mount.type().contains("gluster"))
                            .isEmpty()) {
                throw new IOException(
                        "the volume %s is not mounted on %s".formatted(name, node.self()));
            }
            return GuardedDirectory.of(path.get());
        }
        return GuardedDirectory.of(Path.of(((Source.Directory) source).path()));
    }
}
