package io.aplomb.storage.volume.node;

import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.host.control.PlatformJson;
import io.aplomb.storage.gluster.FileCopy;
import io.aplomb.storage.gluster.Ganesha;
import io.aplomb.storage.gluster.Gluster;
import io.aplomb.storage.gluster.GlusterTls;
import io.aplomb.storage.gluster.Glusterd;
import io.aplomb.storage.gluster.LocalBrick;
import io.aplomb.storage.gluster.MountPoint;
import io.aplomb.storage.program.FixedPath;
import io.aplomb.storage.program.Program;
import io.aplomb.storage.volume.Brick;
import io.aplomb.storage.volume.BrickReport;
import io.aplomb.storage.volume.Conflict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Serves the requests of {@link ServerClient}, whose methods describe them. Thread-safe. */
record ServerRequests(
        Supplier<Optional<ClusterNode>> nodes,
        Map<String, Supervisor> supervisors,
        GlusterTls tls) {
    /** Each is read on every brick for its checksum. */
    private static final int MAX_CONFLICTS = 100;

    String handle(List<String> request) throws IOException, InterruptedException {
        List<String> it = request.subList(1, request.size());
        ServerClient.Request kind =
                Arrays.stream(ServerClient.Request.values())
                        .filter(each -> each.name().equals(request.getFirst()))
                        .findFirst()
                        .orElseThrow(
                                () -> new IOException("unknown request: " + request.getFirst()));
        return switch (kind) {
            case CHECK_BRICK ->
                    refuse(brickObstacle(Path.of(it.get(0)), Boolean.parseBoolean(it.get(1))));
            case CHECK_MOUNT ->
                    refuse(Program.MOUNT_GLUSTERFS.absence())
                            + refuse(new MountPoint(Path.of(it.get(1))).obstacle(it.get(0)));
            case CHECK_UNUSED -> refuse(new MountPoint(Path.of(it.get(0))).usage());
            case CHECK_EXPORT -> refuse(Ganesha.absence());
            case CREATE_PARENT -> {
                LocalBrick.prepareParent(Path.of(it.get(0)));
                yield "";
            }
            case PREPARE_RESET ->
                    prepareReset(it.get(0), brick(it), Boolean.parseBoolean(it.get(2)));
            case TLS_STATUS -> PlatformJson.write(GlusterTls.status());
            case ENABLE_TLS -> {
                tls.enable();
                yield "";
            }
            case START -> start();
            case FIND -> Glusterd.version(it.get(0)) > 0 ? start() : "";
            case GLUSTER -> Gluster.LOCAL.shell().run(it);
            case OBSERVE -> PlatformJson.write(observe(it.get(0)));
            case SINGLE_SERVER_MOUNTS -> String.join("\n", MountPoint.withOneServer(it.get(0)));
            case CONFLICTS -> PlatformJson.write(conflicts(it.get(0), it.get(1)));
            case DESCRIBE_COPY ->
                    PlatformJson.write(
                            FileCopy.of(node().self(), Path.of(brick(it).path()), it.get(2)));
            case KEEP_COPY -> FileCopy.keep(Path.of(brick(it).path()), it.get(2)).toString();
            case RELEASE_MOUNT_POINT -> {
                new MountPoint(Path.of(it.get(0))).protect(false);
                yield "";
            }
            case ERASE -> erase(it.get(0), brick(it));
        };
    }

    private static String refuse(Optional<String> reason) throws IOException {
        if (reason.isPresent()) {
            throw new IOException(reason.get());
        }
        return "";
    }

    private static Optional<String> brickObstacle(Path brick, boolean ownDisk) throws IOException {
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

    private static String prepareReset(String name, Brick brick, boolean ownDisk)
            throws IOException {
        Path path = Path.of(brick.path());
        boolean exists = Files.exists(path, LinkOption.NOFOLLOW_LINKS);
        if (exists && !isEmpty(path, brick.path() + "/lost+found")) {
            throw new IOException(path + " has files, but is no brick; move them away");
        }
        String _ = refuse(diskObstacle(exists ? path : FixedPath.existingAncestor(path), ownDisk));
        LocalBrick.prepareParent(path);
        new LocalBrick(name, brick).kill();
        return "";
    }

    private static Optional<String> diskObstacle(Path disk, boolean ownDisk) throws IOException {
        if (ownDisk
                && Files.getAttribute(disk, "unix:dev")
                        .equals(Files.getAttribute(Path.of("/"), "unix:dev"))) {
            return Optional.of(
                    "%s is on the root file system; mount the disk there, or add --allow-root-disk"
                            .formatted(disk));
        }
        String type = Files.isDirectory(disk) ? Files.getFileStore(disk).type() : "";
        return Optional.of("%s is on %s, and not on a local disk".formatted(disk, type))
                .filter(_ -> type.matches("tmpfs|ramfs|fuse.*|nfs.*|cifs"));
    }

    private static String start() throws IOException, InterruptedException {
        boolean _ = Glusterd.ensureRunning();
        return Glusterd.id();
    }

    private List<BrickReport> observe(String name) throws IOException {
        Supervisor supervisor = supervisors.get(name);
        List<BrickReport> reports = new ArrayList<>();
        for (Brick brick : bricks(name)) {
            BrickReport fresh = new LocalBrick(name, brick).examine();
            reports.add(supervisor == null ? fresh : supervisor.complete(fresh));
        }
        return reports;
    }

    private static List<Conflict> conflicts(String name, String path)
            throws IOException, InterruptedException {
        return Gluster.LOCAL.conflicts(name).stream()
                .filter(
                        each ->
                                path.isEmpty()
                                        || each.path().equals(path)
                                        || each.argument().equals(path))
                .limit(MAX_CONFLICTS)
                .toList();
    }

    private String erase(String name, Brick brick) throws IOException, InterruptedException {
        if (Glusterd.version(name) > 0) {
            throw new IOException("the volume %s still exists".formatted(name));
        }
        new LocalBrick(name, brick)
                .erase(new VolumeStore(node()).find(name).orElseThrow().definition().id());
        return "";
    }

    private ClusterNode node() throws IOException {
        return nodes.get()
                .orElseThrow(() -> new IOException("the cluster is not running on this node"));
    }

    private List<Brick> bricks(String name) throws IOException {
        ClusterNode node = node();
        return new VolumeStore(node)
                .find(name)
                .map(each -> each.bricksOn(node.self()))
                .orElse(List.of());
    }

    /** Returns the brick that the arguments VOLUME BRICK name. Only committed bricks are served. */
    private Brick brick(List<String> arguments) throws IOException {
        return bricks(arguments.get(0)).stream()
                .filter(each -> each.name().equals(arguments.get(1)))
                .findFirst()
                .orElseThrow(() -> new IOException("there is no brick " + arguments.get(1)));
    }
}
