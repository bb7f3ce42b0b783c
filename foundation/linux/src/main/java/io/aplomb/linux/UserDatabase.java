package io.aplomb.linux;

import static io.aplomb.linux.Libc.intFunction;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Lookup of users and groups by name through getpwnam(3) and getgrnam(3). Thread-safe. Calls may
 * block on a directory server.
 */
public final class UserDatabase {

    /** Size of the buffer for an entry's strings, including a group's member list (getpwnam(3)). */
    private static final int BUFFER_BYTES = 64 * 1024;

    /** Large enough for {@code struct passwd} (48 bytes) and {@code struct group} (32 bytes). */
    private static final int ENTRY_BYTES = 64;

    // Field offsets. Both structs start with two pointers.
    private static final int PW_UID = 16;
    private static final int PW_GID = 20;
    private static final int GR_GID = 16;

    private static final MethodHandle GETPWNAM_R =
            intFunction("getpwnam_r", ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, ADDRESS);
    private static final MethodHandle GETGRNAM_R =
            intFunction("getgrnam_r", ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, ADDRESS);

    private UserDatabase() {}

    /**
     * Numeric IDs of a user.
     *
     * @param group ID of the user's primary group, whose name may differ from the user's
     */
    public record User(int id, int group) {}

    /** Returns the user, or empty if it does not exist or the lookup fails. */
    public static Optional<User> user(String name) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment entry = arena.allocate(ENTRY_BYTES, Long.BYTES);
            return find(GETPWNAM_R, arena, name, entry)
                    ? Optional.of(
                            new User(entry.get(JAVA_INT, PW_UID), entry.get(JAVA_INT, PW_GID)))
                    : Optional.empty();
        }
    }

    /** Returns the group ID, or empty if the group does not exist or the lookup fails. */
    public static OptionalInt group(String name) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment entry = arena.allocate(ENTRY_BYTES, Long.BYTES);
            return find(GETGRNAM_R, arena, name, entry)
                    ? OptionalInt.of(entry.get(JAVA_INT, GR_GID))
                    : OptionalInt.empty();
        }
    }

    private static boolean find(
            MethodHandle function, Arena arena, String name, MemorySegment entry) {
        MemorySegment found = arena.allocate(ADDRESS);
        try {
            int error =
                    (int)
                            function.invokeExact(
                                    Libc.callState(arena),
                                    arena.allocateFrom(name),
                                    entry,
                                    arena.allocate(BUFFER_BYTES),
                                    (long) BUFFER_BYTES,
                                    found);
            return error == 0 && found.get(ADDRESS, 0).address() != 0;
        } catch (Throwable thrown) {
            throw Libc.impossible(thrown);
        }
    }
}
