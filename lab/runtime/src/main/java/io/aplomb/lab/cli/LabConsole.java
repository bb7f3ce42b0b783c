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

/** A console for the machines of a lab, in the process that keeps it. */
public final class LabConsole implements Closeable {

    /** Beside the platform's statistics page. */
    private static final int PORT = 8405;

    /** Empty where no machine has a daemon that could be asked. */
    private final Optional<Console> console;

    private final List<String> told;

    private LabConsole(Optional<Console> console, List<String> told) {
        this.console = console;
        this.told = told;
    }

    /**
     * Serves from now on, when there is a machine that lets a console in.
     *
     * @param folder of the lab; all of the console goes with it
     */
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
                        "http://127.0.0.1:%d/ is the console; its token, while this lasts: %s"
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

    /** A line for people, where there is a console: where it is, and what opens it. */
    public List<String> told() {
        return told;
    }

    @Override
    public void close() {
        console.ifPresent(Console::close);
    }
}
