package io.aplomb.lab.cli;

import io.aplomb.console.Console;
import io.aplomb.console.Settings;
import io.aplomb.daemon.console.AplombPlatform;
import io.aplomb.daemon.console.SeenMachine;
import io.aplomb.lab.Lab;
import io.aplomb.lab.machine.LabMachine;
import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A web console for the machines of a lab, served by its supervisor process. */
public final class LabConsole implements Closeable {

    /** Next to the port of the platform's statistics page. */
    private static final int PORT = 8405;

    /** Empty if no machine runs a daemon to query. */
    private final Optional<Console> console;

    private final List<String> told;

    private LabConsole(Optional<Console> console, List<String> told) {
        this.console = console;
        this.told = told;
    }

    /** Starts the console if any machine runs a daemon. @param folder the lab's directory, which also holds the console's files */
    public static LabConsole open(Lab lab, Path folder) throws IOException {
        if (!lab.hasNetworks() || running(lab).stream().noneMatch(SeenMachine::hasDaemon)) {
            return new LabConsole(Optional.empty(), List.of());
        }
        AplombPlatform platform =
                AplombPlatform.seen(() -> running(lab), () -> LabEvents.places(folder));
        Console console;
        try {
            console = Console.start(settings(folder, PORT), platform);
        } catch (BindException taken) {
            console = Console.start(settings(folder, 0), platform);
        }
        String token = Files.readString(folder.resolve("console/admin-token")).strip();
        return new LabConsole(
                Optional.of(console),
                List.of(
                        "http://127.0.0.1:%d/ is the console; its token for this run: %s"
                                .formatted(console.address().getPort(), token)));
    }

    private static Settings settings(Path folder, int port) {
        return new Settings(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                Optional.empty(),
                folder.resolve("console"),
                List.of());
    }

    private static List<SeenMachine> running(Lab lab) {
        return lab.machines().stream()
                .filter(LabMachine::isOn)
                .map(
                        each ->
                                new SeenMachine(
                                        each.name(), Path.of("/proc/" + each.init() + "/root")))
                .toList();
    }

    /** Returns a line with the console's URL and token; empty if there is no console. */
    public List<String> told() {
        return told;
    }

    @Override
    public void close() {
        console.ifPresent(Console::close);
    }
}
