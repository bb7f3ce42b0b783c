package io.aplomb.storage.volume.node;

import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.host.control.MachineStreams;
import io.aplomb.host.rpc.CallFailedException;
import io.aplomb.host.rpc.Operations;
import io.aplomb.host.time.Loop;
import io.aplomb.storage.gluster.BrickFiles;
import io.aplomb.storage.gluster.BrickNames;
import io.aplomb.storage.gluster.BrickRepair;
import io.aplomb.storage.gluster.BrickStaging;
import io.aplomb.storage.gluster.DurableNames;
import io.aplomb.storage.gluster.FileCopy;
import io.aplomb.storage.gluster.Ganesha;
import io.aplomb.storage.gluster.Gluster;
import io.aplomb.storage.gluster.GlusterLog;
import io.aplomb.storage.gluster.GlusterTls;
import io.aplomb.storage.gluster.Glusterd;
import io.aplomb.storage.gluster.LocalBrick;
import io.aplomb.storage.gluster.MountPoint;
import io.aplomb.storage.program.FixedPath;
import io.aplomb.storage.program.Program;
import io.aplomb.storage.volume.Brick;
import io.aplomb.storage.volume.BrickReport;
import io.aplomb.storage.volume.Conflict;
import io.aplomb.storage.volume.FlatReport;
import io.aplomb.storage.volume.Volume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Serves the requests of {@link ServerClient}, whose methods describe them. Thread-safe. */
record ServerRequests(
        Supplier<Optional<ClusterNode>> nodes,
        Map<String, Supervisor> supervisors,
        GlusterTls tls) {
    /** Each is read on every brick for its checksum. */
    private static final int MAX_CONFLICTS = 100;

    void addHandlers(Operations operations) {
        operations
                .onVoid(
                        ServerClient.CHECK_BRICK,
                        brick -> refuse(brickObstacle(brick.path(), brick.ownDisk())))
                .onVoid(ServerClient.CHECK_MOUNT, ServerRequests::checkMount)
                .onVoid(ServerClient.CHECK_UNUSED, path -> refuse(new MountPoint(path).usage()))
                .onVoid(ServerClient.CHECK_EXPORT, _ -> refuse(Ganesha.absence()))
                .onVoid(ServerClient.CREATE_PARENT, LocalBrick::prepareParent)
                .onVoid(
                        ServerClient.PREPARE_RESET,
                        reset ->
                                prepareReset(
                                        reset.brick().volume(),
                                        brick(reset.brick()),
                                        reset.ownDisk()))
                .on(ServerClient.TLS_STATUS, _ -> GlusterTls.status())
                .onVoid(ServerClient.ENABLE_TLS, _ -> tls.enable())
                .on(ServerClient.START, _ -> start())
                .onVoid(
                        ServerClient.ASSUME_IDENTITY,
                        identity -> Glusterd.assumeIdentity(identity.id(), identity.peers()))
                .on(
                        ServerClient.COUNT_CHANGES,
                        pair ->
                                new LocalBrick(pair.source().volume(), brick(pair.source()))
                                        .countChangesFor(pair.other()))
                .onVoid(ServerClient.CREATE_EMPTY, ServerRequests::createEmpty)
                .onVoid(ServerClient.RESTART, _ -> Glusterd.restart())
                .on(ServerClient.FIND, ServerRequests::find)
                .on(
                        ServerClient.GLUSTER,
                        arguments -> Gluster.LOCAL.shell().run(List.of(arguments)))
                .on(
                        ServerClient.OBSERVE,
                        name ->
                                observe(name).stream()
                                        .map(FlatReport::of)
                                        .toArray(FlatReport[]::new))
                .on(
                        ServerClient.SINGLE_SERVER_MOUNTS,
                        name -> MountPoint.withOneServer(name).toArray(String[]::new))
                .on(
                        ServerClient.CONFLICTS,
                        file -> conflicts(file.volume(), file.path()).toArray(Conflict[]::new))
                .on(
                        ServerClient.DESCRIBE_COPY,
                        file -> FileCopy.of(node().self(), directory(file), file.path()))
                .on(
                        ServerClient.KEEP_COPY,
                        file -> FileCopy.keep(directory(file), file.path()).toString())
                .onVoid(
                        ServerClient.RELEASE_MOUNT_POINT,
                        path -> new MountPoint(path).protect(false))
                .on(
                        ServerClient.TLS_FAILURE,
                        _ ->
                                new ServerClient.TlsFailure(
                                        GlusterLog.GLUSTERD.tlsFailure(Instant.now())))
                .onVoid(ServerClient.ERASE, name -> erase(name.volume(), brick(name)));
        addRepairHandlers(operations);
    }

    Map<String, MachineStreams.Service> streams(Path state) {
        return Map.of(
                BrickTransfer.STREAM.name(),
                (call, socket) -> {
                    AgentPaths paths = AgentPaths.of(node().self(), state);
                    onOwnThread(() -> BrickTransfer.serve(call, socket, this::files, paths));
                },
                SeedStream.STREAM.name(),
                (call, socket) -> {
                    SeedStream.Request request = call.request(SeedStream.STREAM);
                    onOwnThread(() -> seed(request, SeedStream.Link.of(socket)));
                });
    }

    void seed(SeedStream.Request request, SeedStream.Link link)
            throws IOException, InterruptedException {
        supervisor(request.brick()).seeding(() -> SeedStream.serve(request, link, this::files));
    }

    /** A walk through a brick would occupy the carrier of a virtual thread. */
    private static void onOwnThread(Loop.Task work) throws IOException {
        FutureTask<Void> task =
                new FutureTask<>(() -> {
                    work.run();
                    return null;
                });
        Thread.ofPlatform().daemon().name("brick-stream").start(task);
        try {
            task.get();
        } catch (ExecutionException failed) {
            throw new IOException(task.exceptionNow().toString(), failed);
        } catch (InterruptedException _) {
            task.cancel(true);
            Thread.currentThread().interrupt();
        }
    }

    private void addRepairHandlers(Operations operations) {
        operations
                .on(ServerClient.COUNT_NAMES, this::countNames)
                .on(
                        ServerClient.REPAIR,
                        repair -> BrickRepair.run(files(repair.brick()), repair.request()))
                .on(
                        ServerClient.SIGHT_NAMES,
                        it ->
                                names(it.brick())
                                        .sight(it.names())
                                        .toArray(BrickNames.Sighting[]::new))
                .on(
                        ServerClient.REMOVE_NAME,
                        it ->
                                names(it.brick())
                                        .remove(it.name(), UUID.fromString(it.gfid()), it.inUse()))
                .on(ServerClient.HAS_FILE, it -> names(it.brick()).has(UUID.fromString(it.gfid())))
                .on(ServerClient.COMPARE, this::compare)
                .onVoid(
                        ServerClient.FILL,
                        name -> supervisor(name).beginFilling(volume(name), brick(name)))
                .on(
                        ServerClient.SIZES,
                        it -> new ServerClient.Sizes(files(it.brick()).sizes(it.paths())))
                .on(ServerClient.LOOK_UP, it -> MountPoint.lookUp(it.volume(), it.paths()));
    }

    private BrickNames names(ServerClient.BrickName brick) throws IOException {
        return new BrickNames(files(brick));
    }

    private int compare(ServerClient.BrickName name) throws IOException, InterruptedException {
        return supervisor(name)
                .comparisons()
                .run(new VolumeStore(node()), volume(name), brick(name));
    }

    private Supervisor supervisor(ServerClient.BrickName name) throws IOException {
        return Optional.ofNullable(supervisors.get(name.volume()))
                .orElseThrow(ServerRequests::unsupervised);
    }

    private Volume volume(ServerClient.BrickName name) throws IOException {
        return new VolumeStore(node())
                .find(name.volume())
                .orElseThrow(ServerRequests::unsupervised);
    }

    private static IOException unsupervised() {
        return CallFailedException.unavailable("the volume is not supervised yet");
    }

    private static void refuse(Optional<String> reason) throws IOException {
        if (reason.isPresent()) {
            throw CallFailedException.refused(reason.get());
        }
    }

    private static void checkMount(ServerClient.VolumePath mount) throws IOException {
        refuse(Program.GLUSTERFS.absence());
        refuse(new MountPoint(Path.of(mount.path())).obstacle(mount.volume()));
    }

    private static ServerClient.Found find(String name) throws IOException, InterruptedException {
        return new ServerClient.Found(
                Glusterd.version(name) > 0 ? Optional.of(start()) : Optional.empty());
    }

    private static Optional<String> brickObstacle(Path brick, boolean ownDisk)
            throws IOException, InterruptedException {
        Path parent = Objects.requireNonNull(brick.getParent());
        Path disk = Objects.requireNonNull(parent.getParent());
        if (Program.GLUSTERD.absence().isPresent()) {
            return Program.GLUSTERD.absence();
        }
        if (Files.exists(parent, LinkOption.NOFOLLOW_LINKS) && !isEmpty(parent, brick + ".kept")) {
            return Optional.of(
                    parent + " already exists; remove it if a failed command has left it");
        }
        if (ownDisk && !Files.isDirectory(disk)) {
            return Optional.of("there is no directory %s; mount the disk there".formatted(disk));
        }
        return diskObstacle(disk, ownDisk).or(() -> FixedPath.obstacle(brick));
    }

    private static boolean isEmpty(Path directory, String ignored) throws IOException {
        if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.allMatch(each -> each.toString().equals(ignored));
        }
    }

    private static void prepareReset(String name, Brick brick, boolean ownDisk)
            throws IOException, InterruptedException {
        refuseWhileFilling(Path.of(brick.path()));
        new LocalBrick(name, brick).removeRemains();
        Path path = Path.of(brick.path());
        boolean exists = Files.exists(path, LinkOption.NOFOLLOW_LINKS);
        if (exists && !isEmpty(path, brick.path() + "/lost+found")) {
            throw new IOException(path + " has files, but is no brick; move them away");
        }
        refuse(diskObstacle(exists ? path : FixedPath.existingAncestor(path), ownDisk));
        LocalBrick.prepareParent(path);
    }

    private static void refuseWhileFilling(Path brick) throws IOException {
        if (new BrickStaging(brick).holdsOriginal()) {
            throw CallFailedException.refused(brick + " is being filled already");
        }
    }

    private static void createEmpty(ServerClient.NewBrick brick)
            throws IOException, InterruptedException {
        refuseWhileFilling(brick.path());
        refuse(diskObstacle(FixedPath.existingAncestor(brick.path()), brick.ownDisk()));
        LocalBrick.prepareParent(brick.path());
        Files.createDirectories(brick.path());
    }

    private static Optional<String> diskObstacle(Path disk, boolean ownDisk)
            throws IOException, InterruptedException {
        if (ownDisk
                && Files.getAttribute(disk, "unix:dev")
                        .equals(Files.getAttribute(Path.of("/"), "unix:dev"))) {
            return Optional.of(
                    "%s is on the root file system; mount the disk there, or add --confirm root-disk"
                            .formatted(disk));
        }
        String type = Files.isDirectory(disk) ? Files.getFileStore(disk).type() : "";
        return type.matches("tmpfs|ramfs|fuse.*|nfs.*|cifs")
                ? Optional.of("%s is on %s, and not on a local disk".formatted(disk, type))
                : DurableNames.obstacle(
                        Files.exists(disk) ? disk : FixedPath.existingAncestor(disk));
    }

    private static String start() throws IOException, InterruptedException {
        Glusterd.ensureRunning();
        return Glusterd.id();
    }

    private List<BrickReport> observe(String name) throws IOException {
        Supervisor supervisor = supervisors.get(name);
        List<BrickReport> reports = new ArrayList<>();
        for (Brick brick : bricks(name)) {
            reports.add(
                    supervisor == null
                            ? new LocalBrick(name, brick).examine()
                            : supervisor.examine(brick));
        }
        return reports;
    }

    private static List<Conflict> conflicts(String name, String path)
            throws IOException, InterruptedException {
        return Gluster.LOCAL.conflicts(name, Gluster.LOCAL.pendingHeals(name)).stream()
                .filter(each ->
                        path.isEmpty() || each.path().equals(path) || each.argument().equals(path))
                .limit(MAX_CONFLICTS)
                .toList();
    }

    private void erase(String name, Brick brick) throws IOException, InterruptedException {
        if (Glusterd.version(name) > 0) {
            throw new IOException("the volume %s still exists".formatted(name));
        }
        new LocalBrick(name, brick)
                .erase(new VolumeStore(node()).find(name).orElseThrow().definition().id());
    }

    private ClusterNode node() throws IOException {
        return nodes.get()
                .orElseThrow(() ->
                        CallFailedException.unavailable("the cluster is not running on this node"));
    }

    private List<Brick> bricks(String name) throws IOException {
        ClusterNode node = node();
        return new VolumeStore(node)
                .find(name)
                .map(each -> each.bricksOn(node.self()))
                .orElse(List.of());
    }

    private ServerClient.NameCounts countNames(ServerClient.BrickDirectories request)
            throws IOException {
        return new ServerClient.NameCounts(
                files(request.brick()).countNames(request.directories()));
    }

    /** Returns the files of a brick that is online, and so has its disk. */
    private BrickFiles files(ServerClient.BrickName name) throws IOException {
        Brick brick = brick(name);
        if (!new LocalBrick(name.volume(), brick).examine().isOnline()) {
            throw CallFailedException.unavailable(
                    "the brick %s is not online".formatted(name.name()));
        }
        return new BrickFiles(Path.of(brick.path()));
    }

    private Path directory(ServerClient.BrickFile file) throws IOException {
        return Path.of(brick(file.brick()).path());
    }

    /** Returns the brick with a name. Only committed bricks are served. */
    private Brick brick(ServerClient.BrickName brick) throws IOException {
        return bricks(brick.volume()).stream()
                .filter(each -> each.name().equals(brick.name()))
                .findFirst()
                .orElseThrow(
                        () -> CallFailedException.notFound("there is no brick " + brick.name()));
    }
}
