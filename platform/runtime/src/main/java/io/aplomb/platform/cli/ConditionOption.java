package io.aplomb.platform.cli;

import io.aplomb.base.Suggestions;
import io.aplomb.base.command.Arguments;
import io.aplomb.platform.drill.Condition;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The option {@code drill --conditions}. */
final class ConditionOption {
    private static final String ALL = "all";

    private ConditionOption() {}

    /** Returns the selected conditions; none for another form of the drill. */
    static List<Condition> of(Arguments command) throws IOException {
        List<String> names = command.list(PlatformSpec.CONDITIONS);
        if (names.isEmpty()) {
            return List.of();
        }
        List<String> known =
                Stream.concat(
                                Stream.of(ALL),
                                Arrays.stream(Condition.values()).map(Condition::label))
                        .toList();
        for (String name : names) {
            if (!known.contains(name)) {
                throw new IOException(
                        "there is no condition '%s'; %s"
                                .formatted(name, Suggestions.advice(name, known)));
            }
        }
        if (Stream.of(PlatformSpec.RANDOM, PlatformSpec.ONLY, PlatformSpec.SKIP)
                .anyMatch(command::has)) {
            throw new IOException(
                    "--conditions has its own faults; leave out --random, --only and --skip");
        }
        if (!command.has(PlatformSpec.LAB_DIRECTORY)) {
            throw new IOException(
                    "--conditions locks and overloads the database, so it needs a lab\n  start one with aplomb lab up FILE --disks, and add: --lab");
        }
        return Arrays.stream(Condition.values())
                .filter(condition -> names.contains(ALL) || names.contains(condition.label()))
                .toList();
    }
}
