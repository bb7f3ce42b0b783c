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
    private static final String OF_MACHINE = "root/var/lib/aplomb/events";

    private LabEvents() {}

    /** Returns the directory in which the supervisor records injected faults. */
    public static Path ofKeeper(Path lab) {
        return lab.resolve("events");
    }

    /** Returns the existing event directories of a lab. */
    public static List<Path> places(Path lab) throws IOException {
        List<Path> places = new ArrayList<>(List.of(ofKeeper(lab)));
        try (Stream<Path> machines = Files.list(lab)) {
            machines.map(machine -> machine.resolve(OF_MACHINE)).forEach(places::add);
        }
        return places.stream().filter(Files::isDirectory).toList();
    }

    /** Returns the event directories of each running lab of this user. */
    public static List<List<Path>> ofLabsUp(Map<String, String> environment) throws IOException {
        LabFolders labs = LabFolders.of(environment);
        List<List<Path>> all = new ArrayList<>();
        for (String lab : labs.up()) {
            all.add(places(labs.folder(lab)));
        }
        return all;
    }
}
