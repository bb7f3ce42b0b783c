package io.aplomb.lab.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Locates the event directories of a lab. */
public final class LabEvents {
    private static final String MACHINE_EVENTS = "root/var/lib/aplomb/events";

    private LabEvents() {}

    /** Returns the directory in which the supervisor records injected faults. */
    public static Path ofSupervisor(Path lab) {
        return lab.resolve("events");
    }

    /** Returns the existing event directories of a lab. */
    public static List<Path> directories(Path lab) throws IOException {
        List<Path> directories = new ArrayList<>(List.of(ofSupervisor(lab)));
        try (Stream<Path> machines = Files.list(lab)) {
            machines.map(machine -> machine.resolve(MACHINE_EVENTS)).forEach(directories::add);
        }
        return directories.stream().filter(Files::isDirectory).toList();
    }

    /** Returns the event directories of each running lab of this user. */
    public static List<List<Path>> ofRunningLabs(Map<String, String> environment)
            throws IOException {
        LabDirectories labs = LabDirectories.of(environment);
        List<List<Path>> all = new ArrayList<>();
        for (String lab : labs.up()) {
            all.add(directories(labs.directory(lab)));
        }
        return all;
    }
}
