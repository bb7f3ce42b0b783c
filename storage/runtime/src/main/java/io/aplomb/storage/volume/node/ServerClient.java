package io.aplomb.storage.volume.node;

import static io.aplomb.host.rpc.Operation.EMPTY;

import io.aplomb.host.control.ParallelCalls;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import io.aplomb.host.rpc.Transport;
import io.aplomb.storage.gluster.BrickFiles;
import io.aplomb.storage.gluster.BrickNames;
import io.aplomb.storage.gluster.BrickRepair;
import io.aplomb.storage.gluster.FileCopy;
import io.aplomb.storage.gluster.Gluster;
import io.aplomb.storage.gluster.GlusterTls;
import io.aplomb.storage.gluster.MountPoint;
import io.aplomb.storage.volume.Brick;
import io.aplomb.storage.volume.Conflict;
import io.aplomb.storage.volume.FlatReport;
import io.aplomb.storage.volume.Volume;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/** A client of the {@link Volumes} of any machine. Thread-safe; its calls block. */
public record ServerClient(Transport transport) {
    /** A server reads only local files for a report. One that takes longer is cut off. */
    private static final Duration OBSERVE_LIMIT = Duration.ofSeconds(5);

    static final Operation<NewBrick, Empty> CHECK_BRICK =
            Operation.of("volumes.check-brick", NewBrick.class);
    static final Operation<VolumePath, Empty> CHECK_MOUNT =
            Operation.of("volumes.check-mount", VolumePath.class);
    static final Operation<Path, Empty> CHECK_UNUSED =
            Operation.of("volumes.check-unused", Path.class);
    static final Operation<Empty, Empty> CHECK_EXPORT =
            Operation.of("volumes.check-export", Empty.class);
    static final Operation<Path, Empty> CREATE_PARENT =
            Operation.of("volumes.create-parent", Path.class);
    static final Operation<Reset, Empty> PREPARE_RESET =
            Operation.of("volumes.prepare-reset", Reset.class);
    static final Operation<Empty, GlusterTls.Status> TLS_STATUS =
            new Operation<>("volumes.tls-status", Empty.class, GlusterTls.Status.class);
    static final Operation<Empty, Empty> ENABLE_TLS =
            Operation.of("volumes.enable-tls", Empty.class);
    static final Operation<Empty, String> START =
            new Operation<>("volumes.start", Empty.class, String.class);
    static final Operation<String, Found> FIND =
            new Operation<>("volumes.find", String.class, Found.class);
    static final Operation<String[], String> GLUSTER =
            new Operation<>("volumes.gluster", String[].class, String.class);
    static final Operation<String, FlatReport[]> OBSERVE =
            new Operation<>("volumes.observe", String.class, FlatReport[].class);
    static final Operation<String, String[]> SINGLE_SERVER_MOUNTS =
            new Operation<>("volumes.single-server-mounts", String.class, String[].class);
    static final Operation<VolumePath, Conflict[]> CONFLICTS =
            new Operation<>("volumes.conflicts", VolumePath.class, Conflict[].class);
    static final Operation<BrickFile, FileCopy> DESCRIBE_COPY =
            new Operation<>("volumes.describe-copy", BrickFile.class, FileCopy.class);
    static final Operation<BrickFile, String> KEEP_COPY =
            new Operation<>("volumes.keep-copy", BrickFile.class, String.class);
    static final Operation<Path, Empty> RELEASE_MOUNT_POINT =
            Operation.of("volumes.release-mount-point", Path.class);
    static final Operation<BrickName, Empty> ERASE = Operation.of("volumes.erase", BrickName.class);

    static final Operation<NewBrick, Empty> CREATE_EMPTY =
            Operation.of("volumes.create-empty", NewBrick.class);
    static final Operation<Empty, Empty> RESTART = Operation.of("volumes.restart", Empty.class);
    static final Operation<Identity, Empty> ASSUME_IDENTITY =
            Operation.of("volumes.assume-identity", Identity.class);
    static final Operation<BrickPair, Long> COUNT_CHANGES =
            new Operation<>("volumes.count-changes", BrickPair.class, Long.class);
    static final Operation<BrickDirectories, NameCounts> COUNT_NAMES =
            new Operation<>("volumes.count-names", BrickDirectories.class, NameCounts.class);
    static final Operation<Repair, Integer> REPAIR =
            new Operation<>("volumes.repair", Repair.class, Integer.class);
    static final Operation<NamesInBrick, BrickNames.Sighting[]> SIGHT_NAMES =
            new Operation<>("volumes.sight-names", NamesInBrick.class, BrickNames.Sighting[].class);
    static final Operation<BrickGfid, Boolean> HAS_FILE =
            new Operation<>("volumes.has-file", BrickGfid.class, Boolean.class);
    static final Operation<WrongEntry, Boolean> REMOVE_NAME =
            new Operation<>("volumes.remove-name", WrongEntry.class, Boolean.class);
    static final Operation<Empty, TlsFailure> TLS_FAILURE =
            new Operation<>("volumes.tls-failure", Empty.class, TlsFailure.class);

    static final Operation<BrickName, Integer> COMPARE =
            new Operation<>("volumes.compare", BrickName.class, Integer.class);
    static final Operation<BrickName, Empty> FILL = Operation.of("volumes.fill", BrickName.class);
    static final Operation<BrickPaths, Sizes> SIZES =
            new Operation<>("volumes.sizes", BrickPaths.class, Sizes.class);
    static final Operation<VolumePaths, Boolean> LOOK_UP =
            new Operation<>("volumes.look-up", VolumePaths.class, Boolean.class);

    record BrickPaths(BrickName brick, List<String> paths) {}

    record Sizes(Map<String, Long> bytesByPath) {}

    record VolumePaths(String volume, List<String> paths) {}

    record BrickDirectories(BrickName brick, List<String> directories) {}

    record NameCounts(Map<String, Long> byDirectory) {}

    record Repair(BrickName brick, BrickRepair.Request request) {}

    record NamesInBrick(BrickName brick, List<BrickRepair.Name> names) {}

    record BrickGfid(BrickName brick, String gfid) {}

    record WrongEntry(BrickName brick, BrickRepair.Name name, String gfid, boolean inUse) {}

    record TlsFailure(Optional<String> description) {}

    record Identity(String id, Map<String, String> peers) {}

    record BrickPair(BrickName source, Brick other) {}

    record NewBrick(Path path, boolean ownDisk) {}

    record VolumePath(String volume, String path) {}

    record Found(Optional<String> serverId) {}

    record BrickName(String volume, String name) {
        BrickName(Volume volume, Brick brick) {
            this(volume.name(), brick.name());
        }
    }

    record Reset(BrickName brick, boolean ownDisk) {}

    record BrickFile(BrickName brick, String path) {}

    /**
     * Fails unless a node can hold a new brick.
     *
     * @param ownDisk whether the disk, two levels above the brick, must be mounted
     */
    public void checkBrick(String node, String path, boolean ownDisk) throws IOException {
        named().run(node, CHECK_BRICK, new NewBrick(Path.of(path), ownDisk));
    }

    /** Fails unless a node can mount a volume on a directory. */
    public void checkMount(String node, String volume, String directory) throws IOException {
        named().run(node, CHECK_MOUNT, new VolumePath(volume, directory));
    }

    /** Fails if processes of a node use what is mounted on a directory. */
    public void checkUnused(String node, String directory) throws IOException {
        named().run(node, CHECK_UNUSED, Path.of(directory));
    }

    /** Fails unless a node has the NFS server. */
    public void checkExport(String node) throws IOException {
        named().run(node, CHECK_EXPORT, EMPTY);
    }

    /**
     * Creates the directories above a brick, since Gluster creates only the last, and closes its
     * parent to other users.
     */
    public void createParent(String node, String path) throws IOException {
        named().run(node, CREATE_PARENT, Path.of(path));
    }

    /**
     * Prepares a brick that has lost its files for being created anew, and ends its process.
     *
     * @param ownDisk whether it must be on another file system than the root
     */
    public void prepareReset(Volume volume, Brick brick, boolean ownDisk) throws IOException {
        named().run(
                        volume.node(brick),
                        PREPARE_RESET,
                        new Reset(new BrickName(volume, brick), ownDisk));
    }

    /** Implements {@link GlusterTls#status} on a node. */
    public GlusterTls.Status tlsStatus(String node) throws IOException {
        return named().call(node, TLS_STATUS, EMPTY);
    }

    /** Implements {@link GlusterTls#enable} on a node. */
    public void enableTls(String node) throws IOException {
        named().run(node, ENABLE_TLS, EMPTY);
    }

    /** Starts a node's glusterd unless it is running, and returns its UUID. */
    public String start(String node) throws IOException {
        return named().call(node, START, EMPTY);
    }

    /** Restarts a node's glusterd. Under systemd, that can also end its bricks. */
    public void restart(String node) throws IOException {
        named().run(node, RESTART, EMPTY);
    }

    /** Creates the directory of a lost brick, unless it exists. */
    public void createEmptyBrick(String node, String path, boolean ownDisk) throws IOException {
        named().run(node, CREATE_EMPTY, new NewBrick(Path.of(path), ownDisk));
    }

    /** Implements {@link Glusterd#assumeIdentity} on a node. */
    public void assumeIdentity(String node, String id, Map<String, String> peers)
            throws IOException {
        named().run(node, ASSUME_IDENTITY, new Identity(id, peers));
    }

    /**
     * Returns the number of files for which a brick has recorded changes that another has missed.
     */
    public long countChangesFor(Volume volume, Brick source, Brick other) throws IOException {
        return named().call(
                        volume.node(source),
                        COUNT_CHANGES,
                        new BrickPair(new BrickName(volume, source), other));
    }

    /** Returns the number of names in each of some directories that a brick has. */
    Map<String, Long> countNames(Volume volume, Brick brick, List<String> directories)
            throws IOException {
        return named().call(
                        volume.node(brick),
                        COUNT_NAMES,
                        new BrickDirectories(new BrickName(volume, brick), directories))
                .byDirectory();
    }

    /** Implements {@link BrickComparison#run} on a brick. */
    public int compare(Volume volume, Brick brick) throws IOException {
        return named().call(volume.node(brick), COMPARE, new BrickName(volume, brick));
    }

    /** Implements {@link BrickFiller#begin} on a brick. */
    public void beginFilling(Volume volume, Brick brick) throws IOException {
        named().run(volume.node(brick), FILL, new BrickName(volume, brick));
    }

    /** Implements {@link BrickFiles#sizes} on a brick. */
    Map<String, Long> sizes(Volume volume, Brick brick, List<String> paths) throws IOException {
        return named().call(
                        volume.node(brick),
                        SIZES,
                        new BrickPaths(new BrickName(volume, brick), paths))
                .bytesByPath();
    }

    /** Implements {@link MountPoint#lookUp} on a node. */
    boolean lookUp(String node, String volume, List<String> paths) throws IOException {
        return named().call(node, LOOK_UP, new VolumePaths(volume, paths));
    }

    /** Implements {@link BrickRepair#run} on a brick. */
    int repair(Volume volume, Brick brick, BrickRepair.Request request) throws IOException {
        return named().call(
                        volume.node(brick),
                        REPAIR,
                        new Repair(new BrickName(volume, brick), request));
    }

    /** Implements {@link BrickNames#sight} on a brick. */
    List<BrickNames.Sighting> sightNames(Volume volume, Brick brick, List<BrickRepair.Name> names)
            throws IOException {
        NamesInBrick request = new NamesInBrick(new BrickName(volume, brick), names);
        return List.of(named().call(volume.node(brick), SIGHT_NAMES, request));
    }

    /** Implements {@link BrickNames#has} on a brick. */
    boolean hasFile(Volume volume, Brick brick, String gfid) throws IOException {
        return named().call(
                        volume.node(brick),
                        HAS_FILE,
                        new BrickGfid(new BrickName(volume, brick), gfid));
    }

    /** Implements {@link BrickNames#remove} on a brick. */
    boolean removeName(
            Volume volume, Brick brick, BrickRepair.Name name, String gfid, boolean inUse)
            throws IOException {
        WrongEntry request = new WrongEntry(new BrickName(volume, brick), name, gfid, inUse);
        return named().call(volume.node(brick), REMOVE_NAME, request);
    }

    /** Describes a recent failure of TLS in a node's glusterd; nothing if it does not answer. */
    public Optional<String> tlsFailure(String node) {
        try {
            return named().call(node, TLS_FAILURE, EMPTY).description();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** Returns the UUID of a node's glusterd if it knows a volume, after starting it. */
    public Optional<String> find(String node, String volume) throws IOException {
        return named().call(node, FIND, volume).serverId();
    }

    /** Returns a node's {@code gluster} command. */
    public Gluster gluster(String node) {
        return new Gluster(
                arguments -> named().call(node, GLUSTER, arguments.toArray(String[]::new)));
    }

    /**
     * Returns a volume with reports that are made now. The bricks of the nodes that are not asked,
     * or do not respond, have an unknown state.
     */
    public Volume observe(Volume volume, Predicate<String> asked) {
        List<Callable<FlatReport[]>> calls = new ArrayList<>();
        for (String node : volume.nodes().stream().filter(asked).toList()) {
            calls.add(() -> named().call(node, OBSERVE, volume.name()));
        }
        return volume.reportedBy(_ -> false)
                .withReports(
                        ParallelCalls.invokeAll(calls, OBSERVE_LIMIT).stream()
                                .flatMap(Optional::stream)
                                .flatMap(Arrays::stream)
                                .map(FlatReport::toReport)
                                .toList());
    }

    /** Describes a node's mounts of a volume, and its lines in /etc/fstab, that name one server. */
    public List<String> singleServerMounts(String node, String volume) throws IOException {
        return List.of(named().call(node, SINGLE_SERVER_MOUNTS, volume));
    }

    /** Returns the first files in split brain, or only the one at a path if that is not empty. */
    public List<Conflict> conflicts(String node, String volume, String path) throws IOException {
        return List.of(named().call(node, CONFLICTS, new VolumePath(volume, path)));
    }

    /** Examines a brick's copy of a file. */
    public FileCopy describeCopy(Volume volume, Brick brick, Conflict file) throws IOException {
        return named().call(
                        volume.node(brick),
                        DESCRIBE_COPY,
                        new BrickFile(new BrickName(volume, brick), file.pathInBrick()));
    }

    /** Saves a brick's copy of a file outside the brick, and returns its new path on that node. */
    public String keepCopy(Volume volume, Brick brick, Conflict file) throws IOException {
        return named().call(
                        volume.node(brick),
                        KEEP_COPY,
                        new BrickFile(new BrickName(volume, brick), file.pathInBrick()));
    }

    /** Makes a bare mount point writable again. */
    public void releaseMountPoint(String node, String directory) throws IOException {
        named().run(node, RELEASE_MOUNT_POINT, Path.of(directory));
    }

    /** Deletes a brick with all its files. */
    public void erase(Volume volume, Brick brick) throws IOException {
        named().run(volume.node(brick), ERASE, new BrickName(volume, brick));
    }

    private Transport named() {
        return transport.namingMachine();
    }
}
