package io.aplomb.linux;

import static io.aplomb.linux.Libc.intFunction;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Lookup of users and groups through getpwnam(3) and getgrnam(3). Thread-safe. Calls may block on a
 * directory server.
 */
public final class UserDatabase {

    /** Size of the buffer for an entry's strings, including a group's member list (getpwnam(3)). */
    private static final int BUFFER_BYTES = 64 * 1024;

    /** Large enough for {@code struct passwd} (48 bytes) and {@code struct group} (32 bytes). */
    private static final int ENTRY_BYTES = 64;

    // Field offsets. Both structs start with two pointers.
    private static final int PW_NAME = 0;
    private static final int PW_UID = 16;
    private static final int PW_GID = 20;
    private static final int PW_DIR = 32;
    private static final int PW_SHELL = 40;
    private static final int GR_GID = 16;

    /** The kernel's NGROUPS_MAX. */
    private static final int MAX_GROUPS = 65_536;

    private static final MethodHandle GETPWNAM_R =
            intFunction("getpwnam_r", ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, ADDRESS);
    private static final MethodHandle GETPWUID_R =
            intFunction("getpwuid_r", JAVA_INT, ADDRESS, ADDRESS, JAVA_LONG, ADDRESS);
    private static final MethodHandle GETGROUPLIST =
            intFunction("getgrouplist", ADDRESS, JAVA_INT, ADDRESS, ADDRESS);
    private static final MethodHandle GETGRNAM_R =
            intFunction("getgrnam_r", ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, ADDRESS);

    private UserDatabase() {}

    /**
     * An entry of the user database (passwd(5)).
     *
     * @param group ID of the user's primary group, whose name may differ from the user's
     */
    public record User(String name, int id, int group, String home, String shell) {}

    /** Returns the user, or empty if it does not exist or the lookup fails. */
    public static Optional<User> user(String name) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment entry = arena.allocate(ENTRY_BYTES, Long.BYTES);
            return find(GETPWNAM_R, arena, arena.allocateFrom(name), entry)
                    ? Optional.of(user(entry))
                    : Optional.empty();
        }
    }

    /** Returns the user with an ID, or empty if there is none or the lookup fails. */
    public static Optional<User> user(int id) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment entry = arena.allocate(ENTRY_BYTES, Long.BYTES);
            return find(GETPWUID_R, arena, id, entry) ? Optional.of(user(entry)) : Optional.empty();
        }
    }

    private static User user(MemorySegment entry) {
        return new User(
                text(entry, PW_NAME),
                entry.get(JAVA_INT, PW_UID),
                entry.get(JAVA_INT, PW_GID),
                text(entry, PW_DIR),
                text(entry, PW_SHELL));
    }

    private static String text(MemorySegment entry, int offset) {
        MemorySegment pointer = entry.get(ADDRESS, offset);
        return pointer.address() == 0 ? "" : pointer.reinterpret(BUFFER_BYTES).getString(0);
    }

    /** Returns a group and all groups that list the user as a member (getgrouplist(3)). */
    public static List<Integer> groups(String user, int group) throws SystemCallException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment name = arena.allocateFrom(user);
            MemorySegment groups = arena.allocate(JAVA_INT, MAX_GROUPS);
            MemorySegment size = arena.allocateFrom(JAVA_INT, MAX_GROUPS);
            int count =
                    Libc.callOnce(
                            "getgrouplist",
                            (_, state) ->
                                    (int)
                                            GETGROUPLIST.invokeExact(
                                                    state, name, group, groups, size));
            return IntStream.range(0, count).mapToObj(i -> groups.getAtIndex(JAVA_INT, i)).toList();
        }
    }

    /** Returns the group ID, or empty if the group does not exist or the lookup fails. */
    public static OptionalInt group(String name) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment entry = arena.allocate(ENTRY_BYTES, Long.BYTES);
            return find(GETGRNAM_R, arena, arena.allocateFrom(name), entry)
                    ? OptionalInt.of(entry.get(JAVA_INT, GR_GID))
                    : OptionalInt.empty();
        }
    }

    private static boolean find(
            MethodHandle function, Arena arena, Object key, MemorySegment entry) {
        MemorySegment found = arena.allocate(ADDRESS);
        try {
            int error =
                    (int)
                            function.invoke(
                                    Libc.callState(arena),
                                    key,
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
