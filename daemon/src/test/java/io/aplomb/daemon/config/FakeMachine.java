package io.aplomb.daemon.config;

import io.aplomb.api.platform.Outcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** A fake machine with one process that reads a configuration, and the connection to it. */
final class FakeMachine implements Holder {
    final String name;
    final Path file;
    private final LocalDocuments machine;
    String running = DocumentsTest.OLD;
    int reloads;

    /** The tasks scheduled for when the confirmation timeout expires. */
    final List<Runnable> later = new ArrayList<>();

    boolean refuses;
    boolean portTaken;
    int answersLeft = Integer.MAX_VALUE;

    FakeMachine(String name, Path folder, InstantSource clock) throws IOException {
        this.name = name;
        this.file = folder.resolve(DocumentsTest.NAME);
        Files.createDirectories(folder);
        var _ = Files.writeString(file, DocumentsTest.OLD);
        this.machine =
                new LocalDocuments(
                        name,
                        folder.resolve("history"),
                        () -> List.of(new Serving("haproxy", List.of(file), this)),
                        later::add,
                        clock);
    }

    Machine machine() {
        return name.equals("lb1")
                ? machine
                : MachineWords.at(
                        name,
                        words -> {
                            if (answersLeft-- <= 0) {
                                throw new IOException("the cable is cut");
                            }
                            return MachineWords.answer(machine, words);
                        });
    }

    @Override
    public String name() {
        return "haproxy 1";
    }

    @Override
    public Outcome check(Path which, byte[] octets) {
        return refuses ? new Outcome(false, "haproxy.cfg:1:1: error: bad") : new Outcome(true, "");
    }

    @Override
    public Outcome reload() throws IOException {
        String text = Files.readString(file, StandardCharsets.UTF_8);
        reloads++;
        if (portTaken && text.equals(DocumentsTest.NEW)) {
            return new Outcome(false, "port 80 is taken");
        }
        running = text;
        return new Outcome(true, "");
    }
}
