package io.aplomb.storage.drbd.node;

import io.aplomb.host.rpc.CallFailedException;
import io.aplomb.host.rpc.Operations;
import io.aplomb.storage.drbd.DeviceState;
import io.aplomb.storage.drbd.host.DrbdDevice;
import io.aplomb.storage.drbd.host.DrbdFiles;
import io.aplomb.storage.drbd.node.DrbdClient.Device;
import io.aplomb.storage.program.FixedPath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The handlers of the requests of {@link DrbdClient}, whose methods describe them. Thread-safe. */
final class DrbdRequests {
    private DrbdRequests() {}

    static void addHandlers(Operations operations) {
        operations
                .onVoid(
                        DrbdClient.CHECK_HOST,
                        host -> run(device(host.volume()), "check-host", host.node()))
                .onVoid(DrbdClient.CHECK_NFS, name -> run(device(name), "check-nfs"))
                .on(DrbdClient.INSPECT, DrbdRequests::inspect)
                .on(DrbdClient.READ, DrbdRequests::read)
                .on(DrbdClient.STATE, name -> device(name).state())
                .onVoid(DrbdClient.WRITE, file -> new DrbdFiles(file.volume()).write(file.text()))
                .onVoid(DrbdClient.INITIALIZE, DrbdRequests::initialize)
                .onVoid(DrbdClient.START, DrbdRequests::start)
                .onVoid(DrbdClient.FORMAT, DrbdRequests::format)
                .onVoid(DrbdClient.RECONNECT, name -> device(name).reconnect(false))
                .onVoid(DrbdClient.DISCARD, name -> device(name).reconnect(true))
                .on(DrbdClient.GROW, DrbdRequests::grow)
                .onVoid(DrbdClient.STOP, named -> run(device(named), "stop"))
                .onVoid(DrbdClient.DESTROY, DrbdRequests::destroy)
                .onVoid(DrbdClient.RELEASE, DrbdRequests::release);
    }

    private static DrbdDevice device(String volume) {
        return new DrbdDevice(volume, "");
    }

    private static DrbdDevice device(Device named) {
        return new DrbdDevice(named.volume(), named.path());
    }

    private static void run(DrbdDevice device, String action, String... arguments)
            throws IOException, InterruptedException {
        device.run(action, List.of(arguments));
    }

    private static DrbdClient.Disk inspect(Device disk) throws IOException, InterruptedException {
        List<String> lines = device(disk).run("inspect").lines().toList();
        return new DrbdClient.Disk(Long.parseLong(lines.getFirst()), lines.getLast());
    }

    private static DrbdClient.Configuration read(String volume) throws IOException {
        return new DrbdClient.Configuration(
                new DrbdFiles(volume).text(),
                DrbdFiles.commonText(),
                DrbdFiles.usedMinors(),
                DrbdFiles.usedDisks());
    }

    private static void initialize(Device disk) throws IOException, InterruptedException {
        DrbdDevice device = device(disk);
        DeviceState state = device.state();
        if (state.isPrimary()) {
            throw CallFailedException.refused("the node is primary; nothing was changed");
        }
        if (state.disk() != DeviceState.Disk.NONE) {
            device.adm("detach");
        }
        run(device, "erase");
        device.adm("create-md", "--force");
        new DrbdFiles(disk.volume()).clearSplit();
    }

    private static void start(String volume) throws IOException, InterruptedException {
        new DrbdFiles(volume).markStarted();
        device(volume).adjust();
    }

    private static void format(DrbdClient.Format request) throws IOException, InterruptedException {
        DrbdDevice device = device(request.device());
        device.adm("primary", "--force");
        if (request.withFileSystem()) {
            run(device, "format");
        }
        run(device, "demote");
    }

    private static String grow(Device named) throws IOException, InterruptedException {
        DrbdDevice device = device(named);
        device.adm("resize");
        return device.run("grow");
    }

    private static void destroy(Device disk) throws IOException, InterruptedException {
        run(device(disk), "erase-copy");
        new DrbdFiles(disk.volume()).delete();
    }

    private static void release(DrbdClient.MountDirectory directory)
            throws IOException, InterruptedException {
        if (FixedPath.obstacle(Path.of(directory.path())).isEmpty()) {
            run(device(directory.volume()), "release", directory.path());
        }
    }
}
