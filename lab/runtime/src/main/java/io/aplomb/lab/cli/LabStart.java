package io.aplomb.lab.cli;

import io.aplomb.host.events.EventFolder;
import io.aplomb.host.process.ThisProgram;
import io.aplomb.lab.Ground;
import io.aplomb.lab.topology.Topologies;
import io.aplomb.lab.topology.Topology;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Implements {@code aplomb lab up}: starts a lab's supervisor process and relays its progress. */
final class LabStart {
    private static final long END_LIMIT_S = 60;
    private static final int PAUSE_MS = 20;

    /** Environment variables that describe the host and must not reach the machines. */
    private static final Set<String> OF_THIS_COMPUTER =
            Set.of(EventFolder.VARIABLE, "APLOMB_NODE", "APLOMB_STATE");

    private final LabFolders labs;
    private final PrintStream out;
    private final PrintStream err;

    LabStart(LabFolders labs, PrintStream out, PrintStream err) {
        this.labs = labs;
        this.out = out;
        this.err = err;
    }

    /** Starts a lab and waits until it is ready, or has failed and been removed. @param name the lab's name; empty to use the topology's @param loopback whether to use loopback addresses even if networks are available @return the exit code */
    int start(String word, String name, boolean loopback) throws IOException {
        Topology topology = Topologies.load(word);
        String lab = name.isEmpty() ? topology.name() : name;
        if (!Topology.isName(lab)) {
            throw new IOException(
                    "'%s' cannot be the name of a lab: use up to 31 of a-z, 0-9 and -"
                            .formatted(lab));
        }
        if (labs.isUp(lab)) {
            throw new IOException(
                    "%s is up already; `aplomb lab down %s` ends it, --name starts another one"
                            .formatted(lab, lab));
        }
        Path folder = labs.made().folder(lab);
        Process keeper = keeper(folder, loopback ? Ground.LOOPBACK : Ground.any(), word);
        try (BufferedReader lines = keeper.inputReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.equals(LabSupervisor.READY)) {
                    return 0;
                }
                if (line.startsWith(LabSupervisor.WRONG)) {
                    err.println(line.substring(LabSupervisor.WRONG.length()));
                } else {
                    out.println(line);
                }
            }
            awaitEnd(folder);
            return 1;
        }
    }

    private static Process keeper(Path folder, Ground ground, String topology) throws IOException {
        List<String> command = new ArrayList<>(List.of("setsid"));
        List<String> program = new ArrayList<>(ThisProgram.command());
        program.addAll(List.of(LabCommand.SUPERVISOR, folder.toString(), ground.name(), topology));
        command.addAll(ground.command(SweptFolder.command(folder, program)));
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .redirectInput(Path.of("/dev/null").toFile())
                        .redirectErrorStream(true);
        builder.environment().keySet().removeAll(OF_THIS_COMPUTER);
        return builder.start();
    }

    /** Waits until a lab's directory has been removed. */
    static void awaitEnd(Path folder) throws IOException {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(END_LIMIT_S);
        while (Files.exists(folder)) {
            if (System.nanoTime() > deadlineNs) {
                throw new IOException("the lab does not stop; its directory is " + folder);
            }
            try {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }
}
