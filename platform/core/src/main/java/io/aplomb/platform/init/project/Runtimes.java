package io.aplomb.platform.init.project;

import io.aplomb.base.BundledText;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/** The versions of the languages that the supported systems have, from {@code runtimes.txt}. */
final class Runtimes {
    private Runtimes() {}

    /** Returns what the user must do if a system's version is below the project's. */
    static Optional<String> problem(String name, String wanted) {
        String[] row =
                BundledText.rows(Runtimes.class, "runtimes.txt")
                        .map(line -> line.split(" +\\| +", -1))
                        .filter(each -> each[0].equals(name))
                        .findFirst()
                        .orElseThrow();
        if (!isBelow(row[1], wanted)) {
            return Optional.empty();
        }
        return Optional.of(
                "the project needs %s %s, and Debian 12 has %s".formatted(name, wanted, row[1])
                        + (isBelow(row[2], wanted)
                                ? ", Debian 13 %s; install it on the machines %s, or lower the project's version, or deploy an image"
                                        .formatted(row[2], row[3])
                                : "; use Debian 13, which has " + row[2]));
    }

    private static boolean isBelow(String version, String other) {
        return Arrays.compare(numbers(version), numbers(other)) < 0;
    }

    /** Returns the major and the minor number. */
    private static int[] numbers(String version) {
        return Stream.of((version + ".0").split("\\.", -1))
                .limit(2)
                .mapToInt(Integer::parseInt)
                .toArray();
    }
}
