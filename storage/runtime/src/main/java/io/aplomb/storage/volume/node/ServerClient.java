package io.aplomb.storage.volume.node;

import io.aplomb.host.control.ParallelCalls;
import io.aplomb.host.control.PlatformJson;
import io.aplomb.storage.gluster.FileCopy;
import io.aplomb.storage.gluster.Gluster;
import io.aplomb.storage.gluster.GlusterTls;
import io.aplomb.storage.volume.Brick;
import io.aplomb.storage.volume.BrickReport;
import io.aplomb.storage.volume.Conflict;
import io.aplomb.storage.volume.Volume;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A client of the {@link Volumes} of any machine. Thread-safe; its calls block. */
public record ServerClient(Transport transport) {
    /** A server reads only local files for a report. One that takes longer is cut off. */
    private static final Duration OBSERVE_LIMIT = Duration.ofSeconds(5);

    /** The daemon's authenticated channel to the machines of the cluster, including itself. */
    public interface Transport {
        /** Sends a request whose first element names a service, and returns the response. */
        String call(String machine, List<String> request) throws IOException;
    }

    /** The requests, which {@link ServerRequests} serves. */
    enum Request {
        CHECK_BRICK,
        CHECK_MOUNT,
        CHECK_UNUSED,
        CHECK_EXPORT,
        CREATE_PARENT,
        START,
        FIND,
        GLUSTER,
        OBSERVE,
        SINGLE_SERVER_MOUNTS,
        CONFLICTS,
        DESCRIBE_COPY,
        KEEP_COPY,
        RELEASE_MOUNT_POINT,
        ERASE,
        TLS_STATUS,
        ENABLE_TLS,
        PREPARE_RESET
    }

    /**
     * Fails unless a node can hold a new brick.
     *
     * @param ownDisk whether the disk, two levels above the brick, must be mounted
     */
    public void checkBrick(String node, String path, boolean ownDisk) throws IOException {
        String _ = call(node, Request.CHECK_BRICK, path, Boolean.toString(ownDisk));
    }

    /** Fails unless a node can mount a volume on a directory. */
    public void checkMount(String node, String volume, String directory) throws IOException {
        String _ = call(node, Request.CHECK_MOUNT, volume, directory);
    }

    /** Fails if processes of a node use what is mounted on a directory. */
    public void checkUnused(String node, String directory) throws IOException {
        String _ = call(node, Request.CHECK_UNUSED, directory);
    }

    /** Fails unless a node has the NFS server. */
    public void checkExport(String node) throws IOException {
        String _ = call(node, Request.CHECK_EXPORT);
    }

    /**
     * Creates the directories above a brick, since Gluster creates only the last, and closes its
     * parent to other users.
     */
    public void createParent(String node, String path) throws IOException {
        String _ = call(node, Request.CREATE_PARENT, path);
    }

    /**
     * Prepares a brick that has lost its files for being created anew, and ends its process.
     *
     * @param ownDisk whether it must be on another file system than the root
     */
    public void prepareReset(Volume volume, Brick brick, boolean ownDisk) throws IOException {
        String _ =
                call(
                        volume.node(brick),
                        Request.PREPARE_RESET,
                        volume.name(),
                        brick.name(),
                        Boolean.toString(ownDisk));
    }

    /** Implements {@link GlusterTls#status} on a node. */
    public GlusterTls.Status tlsStatus(String node) throws IOException {
        return PlatformJson.read(call(node, Request.TLS_STATUS), GlusterTls.Status.class);
    }

    /** Implements {@link GlusterTls#enable} on a node. */
    public void enableTls(String node) throws IOException {
        String _ = call(node, Request.ENABLE_TLS);
    }

    /** Starts a node's glusterd unless it is running, and returns its UUID. */
    public String start(String node) throws IOException {
        return call(node, Request.START);
    }

    /** Returns the UUID of a node's glusterd if it knows a volume, after starting it. */
    public Optional<String> find(String node, String volume) throws IOException {
        return Optional.of(call(node, Request.FIND, volume)).filter(id -> !id.isEmpty());
    }

    /** Returns a node's {@code gluster} command. */
    public Gluster gluster(String node) {
        return new Gluster(
                arguments -> call(node, Request.GLUSTER, arguments.toArray(String[]::new)));
    }

    /**
     * Returns a volume with reports that are made now. The bricks of the nodes that are not asked,
     * or do not respond, have an unknown state.
     */
    public Volume observe(Volume volume, Predicate<String> asked) {
        List<Callable<BrickReport[]>> calls = new ArrayList<>();
        for (String node : volume.nodes().stream().filter(asked).toList()) {
            calls.add(
                    () ->
                            PlatformJson.read(
                                    call(node, Request.OBSERVE, volume.name()),
                                    BrickReport[].class));
        }
        return volume.reportedBy(_ -> false)
                .withReports(
                        ParallelCalls.invokeAll(calls, OBSERVE_LIMIT).stream()
                                .flatMap(Optional::stream)
                                .flatMap(Arrays::stream)
                                .toList());
    }

    /** Describes a node's mounts of a volume, and its lines in /etc/fstab, that name one server. */
    public List<String> singleServerMounts(String node, String volume) throws IOException {
        return call(node, Request.SINGLE_SERVER_MOUNTS, volume).lines().toList();
    }

    /** Returns the first files in split brain, or only the one at a path if that is not empty. */
    public List<Conflict> conflicts(String node, String volume, String path) throws IOException {
        return List.of(
                PlatformJson.read(call(node, Request.CONFLICTS, volume, path), Conflict[].class));
    }

    /** Examines a brick's copy of a file. */
    public FileCopy describeCopy(Volume volume, Brick brick, Conflict file) throws IOException {
        return PlatformJson.read(
                call(
                        volume.node(brick),
                        Request.DESCRIBE_COPY,
                        volume.name(),
                        brick.name(),
                        file.pathInBrick()),
                FileCopy.class);
    }

    /** Saves a brick's copy of a file outside the brick, and returns its new path on that node. */
    public String keepCopy(Volume volume, Brick brick, Conflict file) throws IOException {
        return call(
                volume.node(brick),
                Request.KEEP_COPY,
                volume.name(),
                brick.name(),
                file.pathInBrick());
    }

    /** Makes a bare mount point writable again. */
    public void releaseMountPoint(String node, String directory) throws IOException {
        String _ = call(node, Request.RELEASE_MOUNT_POINT, directory);
    }

    /** Deletes a brick with all its files. */
    public void erase(Volume volume, Brick brick) throws IOException {
        String _ = call(volume.node(brick), Request.ERASE, volume.name(), brick.name());
    }

    private String call(String node, Request request, String... arguments) throws IOException {
        try {
            return transport.call(
                    node,
                    Stream.concat(Stream.of(Volumes.SERVICE, request.name()), Stream.of(arguments))
                            .toList());
        } catch (IOException failed) {
            throw new IOException(node + ": " + failed.getMessage(), failed);
        }
    }
}
