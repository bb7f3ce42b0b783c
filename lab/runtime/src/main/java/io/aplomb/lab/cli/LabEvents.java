package io.aplomb.lab.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Where the processes of a lab write down what happens. */
public final class LabEvents {
    private static final String OF_MACHINE = "root/var/lib/aplomb/events";

    private LabEvents() {}

    /** Where it is written what was done to a lab on purpose. */
    public static Path ofKeeper(Path lab) {
        return lab.resolve("events");
    }

    /** The folders that there are for a lab. */
    public static List<Path> places(Path lab) throws IOException {
        List<Path> places = new ArrayList<>(List.of(ofKeeper(lab)));
        try (Stream<Path> machines = Files.list(lab)) {
            machines.map(machine -> machine.resolve(OF_MACHINE)).forEach(places::add);
        }
        return places.stream().filter(Files::isDirectory).toList();
    }

    /** The same for each lab of this user that is up. */
    public static List<List<Path>> ofLabsUp(Map<String, String> environment) throws IOException {
        LabFolders labs = LabFolders.of(environment);
        List<List<Path>> all = new ArrayList<>();
        for (String lab : labs.up()) {
            all.add(places(labs.folder(lab)));
        }
        return all;
    }
}
