package io.aplomb.platform.node;

import io.aplomb.platform.model.Account;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A file of subordinate IDs, as subuid(5) describes it.
 *
 * @param option the option of usermod(8) that adds to it
 */
record SubordinateIds(Path file, String option) {
    static final SubordinateIds USERS = new SubordinateIds(Path.of("/etc/subuid"), "--add-subuids");
    static final SubordinateIds GROUPS =
            new SubordinateIds(Path.of("/etc/subgid"), "--add-subgids");

    /** Returns whether the account with a name and a number has its range. */
    boolean has(String name, int id) throws IOException {
        return lines().contains(name + ":" + Account.rangeStart(id) + ":" + Account.RANGE_SIZE);
    }

    /**
     * Returns the command that gives an account its range.
     *
     * @throws IOException if the account has another range, or another account has a part of this
     */
    String[] addition(String name, int id) throws IOException {
        long first = Account.rangeStart(id);
        long last = first + Account.RANGE_SIZE - 1;
        for (String line :
                lines().stream().filter(each -> each.matches("[^:]+(:[0-9]{1,10}){2}")).toList()) {
            String[] fields = line.split(":", -1);
            long start = Long.parseLong(fields[1]);
            if (fields[0].equals(name)
                    || (start <= last && first < start + Long.parseLong(fields[2]))) {
                throw new IOException(
                        "%s needs exactly the IDs %d to %d, and %s has the line %s; remove it, or rename the application"
                                .formatted(name, first, last, file, line));
            }
        }
        return new String[] {"usermod", option, first + "-" + last, name};
    }

    private List<String> lines() throws IOException {
        return Files.exists(file)
                ? Files.readAllLines(file, StandardCharsets.ISO_8859_1)
                : List.of();
    }
}
