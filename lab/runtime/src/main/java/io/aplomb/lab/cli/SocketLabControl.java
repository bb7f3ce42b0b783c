package io.aplomb.lab.cli;

import io.aplomb.base.net.IpAddress;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.rpc.Json;
import io.aplomb.lab.cli.LabControlProtocol.LabReply;
import io.aplomb.platform.apply.Cluster;
import io.aplomb.platform.apply.DaemonCluster;
import io.aplomb.platform.drill.Injection;
import io.aplomb.platform.drill.run.LabControl;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The control of the lab in a directory, which all its machines can see. Thread-safe. */
record SocketLabControl(Path lab) implements LabControl {
    StateDirectory state(String machine) {
        return new StateDirectory(lab.resolve(machine).resolve("root" + StateDirectory.DEFAULT));
    }

    @Override
    public Cluster cluster(String machine) {
        return new DaemonCluster(
                Map.of(
                        StateDirectory.VARIABLE,
                        state(machine).path().toString(),
                        EventJournal.NODE,
                        machine),
                _ -> {});
    }

    @Override
    public void off(String machine) throws IOException {
        send("kill", machine);
    }

    @Override
    public void on(String machine) throws IOException {
        send("start", machine);
    }

    /**
     * The lab waits for a lock that the kernel releases with this process; see {@link
     * LabRequestHandler}.
     */
    @Override
    public Cleanup repairAtExit() throws IOException {
        Path file = Files.createTempFile(lab, "drill", ".lock");
        FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
        FileLock _ = channel.lock();
        send("repair-after", file.toString());
        return () -> {
            try (channel) {
                Files.delete(file);
            }
        };
    }

    @Override
    public Path sharedDirectory() {
        return lab.resolve("shared-disk");
    }

    @Override
    public boolean hasDisks() throws IOException {
        return Boolean.parseBoolean(ask(List.of("has-disks")));
    }

    @Override
    public void inject(Injection fault) throws IOException {
        String machine = fault.machine();
        String daemon = machine + "/" + PlatformTopology.DAEMON;
        switch (fault.kind()) {
            case POWER -> off(machine);
            case PAUSE -> send("pause", machine);
            case ISOLATION -> send("cut", machine);
            case PARTITION -> send("cut", machine, fault.subject());
            case ONE_WAY -> send("cut", machine, fault.subject(), LabSpec.ONE_WAY);
            case KILL_DAEMON -> send("kill", daemon);
            case HANG_DAEMON -> send("pause", daemon);
            case SLOW_DISK -> send("slow-disk", machine);
            case FULL_DISK -> send("fill-disk", machine);
            case READ_ONLY_DISK -> send("read-only-disk", machine);
            case CLOSED_PORT,
                    LARGE_PACKETS,
                    PACKET_LOSS,
                    HANG_SERVER,
                    HANG_BRICK,
                    HANG_MOUNT,
                    FAIL_REQUESTS ->
                    send("inject", Json.write(fault));
            case BLACKOUT, KILL_SERVER -> throw new IllegalArgumentException(fault.description());
        }
    }

    @Override
    public boolean hasClocks() throws IOException {
        return Boolean.parseBoolean(ask(List.of("has-clocks")));
    }

    @Override
    public void skewClock(String machine, int seconds) throws IOException {
        send("skew-clock", machine, Integer.toString(seconds));
    }

    @Override
    public void limitDisk(String machine, int freeMb) throws IOException {
        send("limit-disk", machine, Integer.toString(freeMb));
    }

    @Override
    public void allowGlobalLock(String machine, int port, String user, boolean allowed)
            throws IOException {
        send("allow-global-lock", machine, Integer.toString(port), user, Boolean.toString(allowed));
    }

    @Override
    public void endConditions() throws IOException {
        send("end-conditions");
    }

    @Override
    public void repair(String machine) throws IOException {
        send("repair", machine);
    }

    @Override
    public boolean runsDaemon(String machine) throws IOException {
        return Boolean.parseBoolean(ask(List.of("runs", machine, PlatformTopology.DAEMON)));
    }

    @Override
    public void heal() throws IOException {
        send("heal");
    }

    @Override
    public void wipe(String machine) throws IOException {
        send("wipe", machine);
    }

    @Override
    public List<Sighting> observe(IpAddress address) throws IOException {
        return List.of(Json.read(ask(List.of("observe", address.toString())), Sighting[].class));
    }

    @Override
    public Optional<String> run(String machine, List<String> arguments) throws IOException {
        List<String> request = new ArrayList<>(List.of("run", machine));
        request.addAll(arguments);
        return Optional.of(ask(request)).filter(failure -> !failure.isEmpty());
    }

    @Override
    public void saveLogs(Path directory) throws IOException {
        send("save-logs", directory.toString());
    }

    private void send(String... request) throws IOException {
        String _ = ask(List.of(request));
    }

    String ask(List<String> request) throws IOException {
        LabReply reply = LabControlProtocol.ask(LabDirectories.socket(lab), request);
        if (reply.exitCode() != 0) {
            throw new IOException(reply.text());
        }
        return reply.text();
    }
}
