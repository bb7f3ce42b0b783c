package io.aplomb.lab.cli;

import io.aplomb.base.Suggestions;
import io.aplomb.lab.IsolationMode;
import io.aplomb.platform.model.LabPart;
import java.io.IOException;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The options with which the machines of a lab start.
 *
 * @param disks whether each machine gets its own disk
 * @param kept the parts of a platform file that the lab does not leave out
 * @param dormant whether only the client boots with the lab, and no port is published
 */
record LabOptions(IsolationMode mode, boolean disks, Set<LabPart> kept, boolean dormant) {
    /** Parses the value of {@code --keep}, whose keys are separated by commas. */
    static Set<LabPart> parseKept(String keys) throws IOException {
        List<String> known = Arrays.stream(LabPart.values()).map(LabPart::key).toList();
        Set<LabPart> kept = EnumSet.noneOf(LabPart.class);
        for (String key : keys.isEmpty() ? new String[0] : keys.split(",", -1)) {
            if (!known.contains(key)) {
                throw new IOException(
                        "a lab cannot keep '%s'; %s"
                                .formatted(key, Suggestions.advice(key, known)));
            }
            kept.add(LabPart.values()[known.indexOf(key)]);
        }
        return kept;
    }

    /** Parses the result of {@link #arguments}. */
    static LabOptions parse(List<String> arguments) throws IOException {
        return new LabOptions(
                IsolationMode.valueOf(arguments.get(0)),
                Boolean.parseBoolean(arguments.get(1)),
                parseKept(arguments.get(2)),
                Boolean.parseBoolean(arguments.get(3)));
    }

    /** Returns the options as arguments for the supervisor process. */
    List<String> arguments() {
        return List.of(
                mode.name(),
                Boolean.toString(disks),
                kept.stream().map(LabPart::key).collect(Collectors.joining(",")),
                Boolean.toString(dormant));
    }
}
