package io.aplomb.storage.drbd.node;

import io.aplomb.host.control.PlatformJson;
import io.aplomb.storage.drbd.DeviceState;
import io.aplomb.storage.drbd.config.ResourceFile;
import io.aplomb.storage.volume.node.ServerClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The operations of {@code aplomb volume} on one node's copy of a DRBD volume. Thread-safe; its
 * calls block.
 */
public record DrbdClient(ServerClient.Transport transport, String node, String name) {
    /** The requests, which {@link DrbdRequests} serves. */
    enum Request {
        CHECK_HOST,
        CHECK_NFS,
        INSPECT,
        READ,
        STATE,
        WRITE,
        INITIALIZE,
        START,
        FORMAT,
        RECONNECT,
        DISCARD,
        GROW,
        STOP,
        DESTROY,
        RELEASE
    }

    /**
     * A disk that is not in use.
     *
     * @param contents the kinds of data on it; empty if it is blank
     */
    public record Disk(long sizeBytes, String contents) {}

    /**
     * A node's configuration.
     *
     * @param resource the text of the resource's file; empty if there is none
     * @param usedMinors the minor numbers that a new resource cannot have
     * @param usedDisks the file that uses each {@code NODE:DISK}
     */
    public record Configuration(
            String resource,
            String common,
            List<Integer> usedMinors,
            Map<String, String> usedDisks) {}

    /** Fails unless the node has the programs and the kernel module. */
    public void checkHost() throws IOException {
        String _ = call(Request.CHECK_HOST, node);
    }

    /** Fails unless the node can run an NFS server for the volume. */
    public void checkNfs() throws IOException {
        String _ = call(Request.CHECK_NFS);
    }

    /** Examines a disk, and fails if it is in use. */
    public Disk inspect(String disk) throws IOException {
        return PlatformJson.read(call(Request.INSPECT, disk), Disk.class);
    }

    /** Reads the configuration. */
    public Configuration read() throws IOException {
        return PlatformJson.read(call(Request.READ), Configuration.class);
    }

    /** Asks the node's kernel for the state of the device. */
    public DeviceState state() throws IOException {
        return PlatformJson.read(call(Request.STATE), DeviceState.class);
    }

    /** Replaces the resource's file. */
    public void write(ResourceFile file) throws IOException {
        String _ = call(Request.WRITE, file.text());
    }

    /** Gives a disk new metadata, which marks all of its data as invalid. */
    public void initialize(String disk) throws IOException {
        String _ = call(Request.INITIALIZE, disk);
    }

    /** Starts the device, or applies a changed file to it. */
    public void start() throws IOException {
        String _ = call(Request.START);
    }

    /**
     * Declares a new copy valid, which starts the first synchronization, and optionally creates a
     * file system.
     */
    public void format(String device, boolean withFileSystem) throws IOException {
        String _ = call(Request.FORMAT, device, Boolean.toString(withFileSystem));
    }

    /** Drops the connection, and connects again. */
    public void reconnect() throws IOException {
        String _ = call(Request.RECONNECT);
    }

    /** Connects a secondary so that it gives up its changes in a split brain. */
    public void discard() throws IOException {
        String _ = call(Request.DISCARD);
    }

    /** Enlarges a primary's device and file system, and returns the messages. */
    public String grow(String device) throws IOException {
        return call(Request.GROW, device);
    }

    /** Unmounts and stops the device. */
    public void stop(String device) throws IOException {
        String _ = call(Request.STOP, device);
    }

    /** Deletes the resource's file, and the signatures on its stopped disk if one is DRBD's. */
    public void destroy(String disk) throws IOException {
        String _ = call(Request.DESTROY, disk);
    }

    /** Makes a bare mount point writable again. */
    public void release(String directory) throws IOException {
        String _ = call(Request.RELEASE, directory);
    }

    private String call(Request request, String... arguments) throws IOException {
        try {
            return transport.call(
                    node,
                    Stream.concat(
                                    Stream.of(DrbdVolumes.SERVICE, request.name(), name),
                                    Stream.of(arguments))
                            .toList());
        } catch (IOException failed) {
            throw new IOException(node + ": " + failed.getMessage(), failed);
        }
    }
}
