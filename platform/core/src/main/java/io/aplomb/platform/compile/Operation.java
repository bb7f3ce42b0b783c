package io.aplomb.platform.compile;

import java.util.List;

/**
 * A change that commands make, and that the journal records because it cannot be read back.
 *
 * @param key its name in the journal
 * @param value its entry there once it is done. If the file leads to another, it is done again
 * @param commands each begins with the name of a command of {@code aplomb}
 * @param repeated a part of the message with which a command refuses what it has done before; empty
 *     if the commands can be repeated
 * @param fixed whether the value cannot change once it is done
 */
public record Operation(
        String key,
        String value,
        String description,
        List<List<String>> commands,
        String repeated,
        boolean fixed) {
    /** Returns an operation that can be repeated, and whose value is its command. */
    static Operation repeatable(String key, String description, List<String> command) {
        return new Operation(
                key, String.join(" ", command), description, List.of(command), "", false);
    }
}
