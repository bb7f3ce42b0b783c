package io.aplomb.cluster.pcs;

import io.aplomb.base.command.CommandTable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Usage texts, loaded from {@code usage/COMMAND.txt}. Each line is one command; a line that starts
 * with a space continues the previous one. {@code cluster} also has native subcommands, so its
 * texts come from the {@link CommandTable}.
 */
final class Usage {

    private Usage() {}

    /**
     * Returns the usage of the commands that start with the path, or of the whole top-level command
     * if none does.
     *
     * @param path the command path; empty for the list of top-level commands
     */
    static List<String> of(String path) {
        if (path.isEmpty()) {
            List<String> lines = new ArrayList<>();
            lines.add("Usage: pcs [-f file] [options] <command> ...");
            lines.add("Commands:");
            Pcs.commands().forEach(command -> lines.add("    " + command));
            return lines;
        }
        String first = path.split(" ", -1)[0];
        String rest = path.substring(first.length()).strip();
        List<String> all = read(first);
        List<String> chosen = startingWith(rest, all);
        List<String> lines = new ArrayList<>();
        lines.add("Usage: pcs " + (chosen.isEmpty() || rest.isEmpty() ? first : path) + "...");
        (chosen.isEmpty() ? all : chosen).forEach(line -> lines.add("    " + line));
        return lines;
    }

    private static List<String> startingWith(String path, List<String> all) {
        List<String> chosen = new ArrayList<>();
        boolean inside = false;
        for (String line : all) {
            if (!line.startsWith(" ")) {
                inside = (line + " ").startsWith(path.isEmpty() ? "" : path + " ");
            }
            if (inside) {
                chosen.add(line);
            }
        }
        return chosen;
    }

    private static List<String> read(String first) {
        if (first.equals("cluster")) {
            return CommandTable.get(first).subcommands().stream()
                    .flatMap(command -> command.synopses().stream())
                    .map(synopsis -> synopsis.substring(first.length() + 1))
                    .toList();
        }
        try (InputStream in = Usage.class.getResourceAsStream("usage/" + first + ".txt")) {
            return in == null
                    ? List.of()
                    : new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException("usage of " + first, e);
        }
    }
}
