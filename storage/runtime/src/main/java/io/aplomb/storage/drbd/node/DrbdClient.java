package io.aplomb.storage.drbd.node;

import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import io.aplomb.host.rpc.Transport;
import io.aplomb.storage.drbd.DeviceState;
import io.aplomb.storage.drbd.config.ResourceFile;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * The operations of {@code aplomb volume} on one node's copy of a DRBD volume. Thread-safe; its
 * calls block.
 */
public record DrbdClient(Transport transport, String node, String name) {
    static final Operation<Host, Empty> CHECK_HOST = Operation.of("drbd.check-host", Host.class);
    static final Operation<String, Empty> CHECK_NFS = Operation.of("drbd.check-nfs", String.class);
    static final Operation<Device, Disk> INSPECT =
            new Operation<>("drbd.inspect", Device.class, Disk.class);
    static final Operation<String, Configuration> READ =
            new Operation<>("drbd.read", String.class, Configuration.class);
    static final Operation<String, DeviceState> STATE =
            new Operation<>("drbd.state", String.class, DeviceState.class);
    static final Operation<FileText, Empty> WRITE = Operation.of("drbd.write", FileText.class);
    static final Operation<Device, Empty> INITIALIZE =
            Operation.of("drbd.initialize", Device.class);
    static final Operation<String, Empty> START = Operation.of("drbd.start", String.class);
    static final Operation<Format, Empty> FORMAT = Operation.of("drbd.format", Format.class);
    static final Operation<String, Empty> RECONNECT = Operation.of("drbd.reconnect", String.class);
    static final Operation<String, Empty> DISCARD = Operation.of("drbd.discard", String.class);
    static final Operation<Device, String> GROW =
            new Operation<>("drbd.grow", Device.class, String.class);
    static final Operation<Device, Empty> STOP = Operation.of("drbd.stop", Device.class);
    static final Operation<Device, Empty> DESTROY = Operation.of("drbd.destroy", Device.class);
    static final Operation<MountDirectory, Empty> RELEASE =
            Operation.of("drbd.release", MountDirectory.class);

    record Host(String volume, String node) {}

    /** A volume, and the path of its DRBD device or of its disk. */
    record Device(String volume, String path) {}

    record FileText(String volume, String text) {}

    record Format(Device device, boolean withFileSystem) {}

    record MountDirectory(String volume, String path) {}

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
        run(CHECK_HOST, new Host(name, node));
    }

    /** Fails unless the node can run an NFS server for the volume. */
    public void checkNfs() throws IOException {
        run(CHECK_NFS, name);
    }

    /** Examines a disk, and fails if it is in use. */
    public Disk inspect(String disk) throws IOException {
        return call(INSPECT, new Device(name, disk));
    }

    /** Reads the configuration. */
    public Configuration read() throws IOException {
        return call(READ, name);
    }

    /** Asks the node's kernel for the state of the device. */
    public DeviceState state() throws IOException {
        return call(STATE, name);
    }

    /** Replaces the resource's file. */
    public void write(ResourceFile file) throws IOException {
        run(WRITE, new FileText(name, file.text()));
    }

    /** Gives a disk new metadata, which marks all of its data as invalid. */
    public void initialize(String disk) throws IOException {
        run(INITIALIZE, new Device(name, disk));
    }

    /** Starts the device, or applies a changed file to it. */
    public void start() throws IOException {
        run(START, name);
    }

    /**
     * Declares a new copy valid, which starts the first synchronization, and optionally creates a
     * file system.
     */
    public void format(String device, boolean withFileSystem) throws IOException {
        run(FORMAT, new Format(new Device(name, device), withFileSystem));
    }

    /** Drops the connection, and connects again. */
    public void reconnect() throws IOException {
        run(RECONNECT, name);
    }

    /** Connects a secondary so that it gives up its changes in a split brain. */
    public void discard() throws IOException {
        run(DISCARD, name);
    }

    /** Enlarges a primary's device and file system, and returns the messages. */
    public String grow(String device) throws IOException {
        return call(GROW, new Device(name, device));
    }

    /** Unmounts and stops the device. */
    public void stop(String device) throws IOException {
        run(STOP, new Device(name, device));
    }

    /** Deletes the resource's file, and the signatures on its stopped disk if one is DRBD's. */
    public void destroy(String disk) throws IOException {
        run(DESTROY, new Device(name, disk));
    }

    /** Makes a bare mount point writable again. */
    public void release(String directory) throws IOException {
        run(RELEASE, new MountDirectory(name, directory));
    }

    private <Q, R> R call(Operation<Q, R> operation, Q request) throws IOException {
        return transport.namingMachine().call(node, operation, request);
    }

    private <Q> void run(Operation<Q, Empty> operation, Q request) throws IOException {
        transport.namingMachine().run(node, operation, request);
    }
}
