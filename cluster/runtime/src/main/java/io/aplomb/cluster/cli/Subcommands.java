package io.aplomb.cluster.cli;

import io.aplomb.base.Suggestions;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The subcommands of a program such as {@code aplomb mirror}. Immutable once it is filled. */
public final class Subcommands {

    /** The option that every subcommand takes. */
    public static final String JSON = "--json";

    private final String program;
    private final Map<String, Entry> entries = new TreeMap<>();

    /** The work of one subcommand. The message of an {@link IOException} is shown to the user. */
    public interface Body {
        /** Returns the exit code. */
        int run(ToolCall call, Arguments arguments)
                throws CommandFailure, IOException, InterruptedException;
    }

    private record Entry(String synopsis, Body body) {}

    /** Creates an empty table for a program. */
    public Subcommands(String program) {
        this.program = program;
    }

    /**
     * Adds a subcommand.
     *
     * @param synopsis its name, operands and options, from which the arguments are parsed, such as
     *     {@code kept NAME [TEXT...] [--all] [--limit N]}. Options come last.
     */
    public Subcommands add(String synopsis, Body body) {
        entries.put(synopsis.split(" ", 2)[0], new Entry(synopsis, body));
        return this;
    }

    /** Runs the subcommand that the first argument names, and returns its exit code. */
    public int run(ToolCall call) throws CommandFailure, InterruptedException {
        String name = call.arguments().getFirst();
        Entry entry = entries.get(name);
        if (entry == null) {
            throw CommandFailure.because(
                    "there is no command '%s %s'".formatted(program, name),
                    "  " + Suggestions.advice(name, entries.keySet()));
        }
        try {
            return entry.body().run(call, parse(entry.synopsis(), call.arguments()));
        } catch (IOException failed) {
            throw CommandFailure.because(String.valueOf(failed.getMessage()));
        }
    }

    private Arguments parse(String synopsis, List<String> line) throws CommandFailure {
        Set<String> flags = new HashSet<>(Set.of(JSON));
        Set<String> valued = new HashSet<>();
        Matcher option = Pattern.compile("(--[a-z-]+)( [A-Z])?").matcher(synopsis);
        while (option.find()) {
            (option.group(2) == null ? flags : valued).add(option.group(1));
        }
        Arguments arguments = Arguments.of(line.subList(1, line.size()), flags, valued);
        List<String> operands =
                Arrays.stream(synopsis.split(" "))
                        .skip(1)
                        .takeWhile(word -> !word.contains("--"))
                        .toList();
        long required = operands.stream().filter(word -> !word.startsWith("[")).count();
        boolean repeats = operands.stream().anyMatch(word -> word.contains("..."));
        int count = arguments.operands().size();
        if (count < required || (count > operands.size() && !repeats)) {
            throw CommandFailure.because("expected: aplomb %s %s".formatted(program, synopsis));
        }
        return arguments;
    }
}
