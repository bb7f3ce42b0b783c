package io.aplomb.storage.drbd.node;

import io.aplomb.host.control.PlatformJson;
import io.aplomb.storage.drbd.DeviceState;
import io.aplomb.storage.drbd.host.DrbdDevice;
import io.aplomb.storage.drbd.host.DrbdFiles;
import io.aplomb.storage.program.FixedPath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** One request of a {@link DrbdClient}, on the machine that it addresses. Not thread-safe. */
final class DrbdRequests {
    private final List<String> arguments;
    private final DrbdFiles files;

    /** Most requests name the block device that they concern in their first argument. */
    private final DrbdDevice device;

    DrbdRequests(String name, List<String> arguments) {
        this.arguments = arguments;
        this.files = new DrbdFiles(name);
        this.device = new DrbdDevice(name, arguments.isEmpty() ? "" : arguments.getFirst());
    }

    String handle(DrbdClient.Request request) throws IOException, InterruptedException {
        return switch (request) {
            case CHECK_HOST -> device.run("check-host", arguments);
            case CHECK_NFS -> device.run("check-nfs");
            case INSPECT -> PlatformJson.write(inspect());
            case READ ->
                    PlatformJson.write(
                            new DrbdClient.Configuration(
                                    files.text(),
                                    DrbdFiles.commonText(),
                                    DrbdFiles.usedMinors(),
                                    DrbdFiles.usedDisks()));
            case STATE -> PlatformJson.write(device.state());
            case WRITE -> write();
            case INITIALIZE -> initialize();
            case START -> start();
            case FORMAT -> format();
            case RECONNECT -> reconnect(false);
            case DISCARD -> reconnect(true);
            case GROW -> grow();
            case STOP -> device.run("stop");
            case DESTROY -> destroy();
            case RELEASE ->
                    FixedPath.obstacle(Path.of(arguments.getFirst())).isPresent()
                            ? ""
                            : device.run("release", arguments);
        };
    }

    private DrbdClient.Disk inspect() throws IOException, InterruptedException {
        List<String> lines = device.run("inspect").lines().toList();
        return new DrbdClient.Disk(Long.parseLong(lines.getFirst()), lines.getLast());
    }

    private String write() throws IOException {
        files.write(arguments.getFirst());
        return "";
    }

    private String initialize() throws IOException, InterruptedException {
        DeviceState state = device.state();
        if (state.isPrimary()) {
            throw new IOException("the node is primary; nothing was changed");
        }
        if (state.disk() != DeviceState.Disk.NONE) {
            device.adm("detach");
        }
        String _ = device.run("erase");
        device.adm("create-md", "--force");
        files.clearSplit();
        return "";
    }

    private String start() throws IOException, InterruptedException {
        files.markStarted();
        device.adjust();
        return "";
    }

    private String format() throws IOException, InterruptedException {
        device.adm("primary", "--force");
        if (Boolean.parseBoolean(arguments.get(1))) {
            String _ = device.run("format");
        }
        return device.run("demote");
    }

    private String reconnect(boolean discard) throws IOException, InterruptedException {
        device.reconnect(discard);
        return "";
    }

    private String grow() throws IOException, InterruptedException {
        device.adm("resize");
        return device.run("grow");
    }

    private String destroy() throws IOException, InterruptedException {
        String _ = device.run("erase-copy");
        files.delete();
        return "";
    }
}
