package io.aplomb.daemon.config;

import io.aplomb.api.platform.ActionOutcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** A fake machine with one process that reads a configuration, and the connection to it. */
final class FakeMachine implements ReloadableProcess {
    final String name;
    final Path file;
    private final LocalDocuments machine;
    String running = ConfigDocumentsTest.OLD;
    int reloads;

    /** The tasks scheduled for when the confirmation timeout expires. */
    final List<Runnable> delayedTasks = new ArrayList<>();

    boolean refuses;
    boolean portTaken;
    int answersLeft = Integer.MAX_VALUE;

    FakeMachine(String name, Path directory, InstantSource clock) throws IOException {
        this.name = name;
        this.file = directory.resolve(ConfigDocumentsTest.NAME);
        Files.createDirectories(directory);
        var _ = Files.writeString(file, ConfigDocumentsTest.OLD);
        this.machine =
                new LocalDocuments(
                        name,
                        directory.resolve("history"),
                        () -> List.of(new ConfiguredProcess("haproxy", List.of(file), this)),
                        delayedTasks::add,
                        clock);
    }

    MachineDocuments machine() {
        return name.equals("lb1")
                ? machine
                : ConfigRpc.remote(
                        name,
                        arguments -> {
                            if (answersLeft-- <= 0) {
                                throw new IOException("the cable is cut");
                            }
                            return ConfigRpc.handle(machine, arguments);
                        });
    }

    @Override
    public String name() {
        return "haproxy 1";
    }

    @Override
    public ActionOutcome check(Path which, byte[] content) {
        return refuses
                ? new ActionOutcome(false, "haproxy.cfg:1:1: error: bad")
                : new ActionOutcome(true, "");
    }

    @Override
    public ActionOutcome reload() throws IOException {
        String text = Files.readString(file, StandardCharsets.UTF_8);
        reloads++;
        if (portTaken && text.equals(ConfigDocumentsTest.NEW)) {
            return new ActionOutcome(false, "port 80 is taken");
        }
        running = text;
        return new ActionOutcome(true, "");
    }
}
