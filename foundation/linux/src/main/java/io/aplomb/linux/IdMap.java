package io.aplomb.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The numbers of users, or of groups, that there are for this process (user_namespaces(7)). Usually
 * all; in a namespace that an ordinary user has made one alone. Files of anybody else, root's too,
 * then seem to belong to a number that is not there.
 *
 * @param ranges in each line the first number, the same one outside, and how many
 */
public record IdMap(String ranges) {

    /** Of users. */
    public static IdMap users() throws IOException {
        return new IdMap(Files.readString(Path.of("/proc/self/uid_map")));
    }

    /** Of groups. */
    public static IdMap groups() throws IOException {
        return new IdMap(Files.readString(Path.of("/proc/self/gid_map")));
    }

    /** Whether a process here can have that number. */
    public boolean has(int id) {
        return ranges.lines()
                .map(line -> line.strip().split("\\s+"))
                .anyMatch(
                        range -> {
                            long first = Long.parseLong(range[0]);
                            return id >= first && id < first + Long.parseLong(range[2]);
                        });
    }
}
