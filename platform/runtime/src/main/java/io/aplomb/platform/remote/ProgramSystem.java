package io.aplomb.platform.remote;

import java.util.Arrays;
import java.util.Collection;

/**
 * What decides whether a Java runtime starts on a machine. Immutable.
 *
 * @param architecture the output of {@code uname -m}
 * @param glibc the version of the GNU C library, as in {@code 2.36}, or an empty text without it
 */
record ProgramSystem(String architecture, String glibc) {
    /** Prints the lines that {@link #of} reads. */
    static final String SCRIPT =
            "echo \"architecture $(uname -m)\"; getconf GNU_LIBC_VERSION 2>/dev/null || true";

    static ProgramSystem of(Collection<String> lines) {
        return new ProgramSystem(
                RemoteMachine.value(lines, "architecture "), RemoteMachine.value(lines, "glibc "));
    }

    /** Returns whether a runtime that was built for another system starts on this one. */
    boolean runs(ProgramSystem needed) {
        return architecture.equals(needed.architecture)
                && Arrays.compare(numbers(glibc), numbers(needed.glibc)) >= 0;
    }

    private static int[] numbers(String version) {
        return Arrays.stream(version.split("\\."))
                .takeWhile(part -> part.matches("\\d{1,9}"))
                .mapToInt(Integer::parseInt)
                .toArray();
    }
}
