package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/**
 * File system confinement with landlock(7), which needs Linux 5.13 and no privileges. A restriction
 * applies to the calling thread and to every thread and program that it starts, also to root, and
 * cannot be lifted. It never grants what the file permissions deny.
 */
public final class Landlock {
    // System call numbers, the same on all architectures.
    private static final long CREATE_RULESET = 444;
    private static final long ADD_RULE = 445;
    private static final long RESTRICT_SELF = 446;

    private static final long QUERY_VERSION = 1;
    private static final long RULE_PATH_BENEATH = 1;

    /** The rights that apply to a file other than a directory: execute, write, read, truncate. */
    private static final long FILE_RIGHTS = 0x4007;

    /** The rights known to versions 1, 2 and 3 of the kernel's interface. */
    private static final List<Long> RIGHTS_BY_VERSION = List.of(0x1fffL, 0x3fffL, 0x7fffL);

    private static final MethodHandle SYSCALL =
            Libc.variadicIntFunction(
                    "syscall", 1, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG);

    /** A group of access rights. */
    public enum Access {
        /** Read files and list directories. */
        READ(0xc),
        /** Execute files. */
        EXECUTE(0x1),
        /** Write to existing files. */
        WRITE(0x4002),
        /** Read, write, create, rename and remove regular files and directories. */
        MODIFY(0x61be);

        private final long rights;

        Access(long rights) {
            this.rights = rights;
        }
    }

    /** Permission for a file, or for a directory and everything beneath it. */
    public record Rule(Path path, Access access) {}

    private Landlock() {}

    /** Returns whether the kernel has Landlock enabled. */
    public static boolean isAvailable() {
        try {
            return version() > 0;
        } catch (SystemCallException unsupported) {
            return false;
        }
    }

    /**
     * Denies the calling platform thread all file access except that of the rules. A rule whose
     * path cannot be opened is skipped.
     *
     * @throws SystemCallException with EPERM unless the thread has CAP_SYS_ADMIN or has called
     *     {@link ProcessFlags#forbidNewPrivileges}
     */
    public static void restrictThread(Collection<Rule> rules) throws SystemCallException {
        long handled = RIGHTS_BY_VERSION.get(Math.min(version(), RIGHTS_BY_VERSION.size()) - 1);
        try (Arena arena = Arena.ofConfined()) {
            long attributes = arena.allocateFrom(JAVA_LONG, handled).address();
            int ruleset = call(CREATE_RULESET, attributes, Long.BYTES, 0);
            try {
                for (Rule rule : rules) {
                    add(arena, ruleset, rule.path(), rule.access().rights & handled);
                }
                call(RESTRICT_SELF, ruleset, 0, 0);
            } finally {
                Descriptors.close(ruleset);
            }
        }
    }

    private static void add(Arena arena, int ruleset, Path path, long rights)
            throws SystemCallException {
        int target;
        try {
            target = Descriptors.openPath(path.toString());
        } catch (SystemCallException unreachable) {
            return;
        }
        try {
            boolean directory = Files.isDirectory(Path.of("/proc/self/fd/" + target));
            MemorySegment rule = arena.allocate(JAVA_LONG, 2);
            rule.set(JAVA_LONG, 0, directory ? rights : rights & FILE_RIGHTS);
            rule.set(JAVA_INT, Long.BYTES, target);
            call(ADD_RULE, ruleset, RULE_PATH_BENEATH, rule.address());
        } finally {
            Descriptors.close(target);
        }
    }

    private static int version() throws SystemCallException {
        return call(CREATE_RULESET, 0, 0, QUERY_VERSION);
    }

    private static int call(long number, long first, long second, long third)
            throws SystemCallException {
        return Libc.call(
                "landlock",
                (_, state) -> (int) SYSCALL.invokeExact(state, number, first, second, third, 0L));
    }
}
