package io.aplomb.base.command;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A parsed command line. Immutable.
 *
 * @param command the names of the command and its subcommands
 * @param operands the arguments that are not options
 * @param options the values by the long name of their option, including dashes; an empty string for
 *     an option without a value
 */
public record Arguments(List<String> command, List<String> operands, Map<String, String> options) {

    /** The empty command line. */
    public static final Arguments NONE = new Arguments(List.of(), List.of(), Map.of());

    /** The option that accepts a consequence, which its value names. */
    public static final String CONFIRM = "--confirm";

    /** The option that every command takes. */
    public static final String HELP = "--help";

    /** The operand in the place of a name that was left out. No command line can contain it. */
    private static final String LEFT_OUT = "\0";

    /** Makes unmodifiable copies. */
    public Arguments {
        command = List.copyOf(command);
        operands = List.copyOf(operands);
        options = Collections.unmodifiableMap(new LinkedHashMap<>(options));
    }

    /**
     * Parses the arguments of a command that imitates another program, and so is not in the table.
     *
     * @param flags the options that take no value, or an optional one after {@code =}
     * @param valued the options that require a value
     * @throws UsageException for any other option
     */
    public static Arguments of(List<String> line, Set<String> flags, Set<String> valued)
            throws UsageException {
        List<Option> options = new ArrayList<>();
        flags.forEach(name -> options.add(new Option(name, "", Option.AFTER_EQUALS, "")));
        valued.forEach(name -> options.add(new Option(name, "", "VALUE", "")));
        return new ArgumentParser(
                        options,
                        /* verbatim= */ false,
                        (name, known) ->
                                new UsageException(
                                        (known
                                                        ? "option %s requires an argument"
                                                        : "Specified option '%s' is not supported in this command")
                                                .formatted(name),
                                        List.of()))
                .parse(List.of(), line);
    }

    /** Returns the name of the innermost subcommand, or of the command if it has none. */
    public String name() {
        return command.getLast();
    }

    /** Returns an operand, or a default if it was left out. */
    public String operand(int index, String otherwise) {
        return index < operands.size() ? operands.get(index) : otherwise;
    }

    /** Returns whether the first operand was {@linkplain Command.Trait#IMPLIED left out}. */
    public boolean lacksName() {
        return operand(0, "").equals(LEFT_OUT);
    }

    /**
     * Returns these arguments, which {@link #lacksName lack a name}, with the only one that exists.
     *
     * @param kind what the names stand for, such as {@code volume}
     * @throws UsageException if there is none, or there are several
     */
    public Arguments withOnlyName(String kind, List<String> names) throws UsageException {
        if (names.isEmpty()) {
            throw new UsageException("there is no " + kind, List.of("see: aplomb status"));
        } else if (names.size() > 1) {
            throw new UsageException(
                    "there is more than one " + kind,
                    List.of("name one of " + String.join(", ", names)));
        }
        List<String> all = new ArrayList<>(operands);
        all.set(0, names.getFirst());
        return new Arguments(command, all, options);
    }

    Arguments withoutName() {
        List<String> all = new ArrayList<>(operands);
        all.addFirst(LEFT_OUT);
        return new Arguments(command, all, options);
    }

    /** Returns whether an option is present. */
    public boolean has(String option) {
        return options.containsKey(option);
    }

    /** Returns the value of an option. */
    public Optional<String> value(String option) {
        return Optional.ofNullable(options.get(option));
    }

    /** Returns the value of an option, or a default if it is absent. */
    public String value(String option, String otherwise) {
        return options.getOrDefault(option, otherwise);
    }

    /** Returns the value of an option whose label is {@code N}, or a default if it is absent. */
    public int number(String option, int otherwise) {
        return value(option).map(Integer::parseInt).orElse(otherwise);
    }

    /** Returns the values of an option, which are separated by commas; none if it is absent. */
    public List<String> list(String option) {
        return value(option).map(text -> List.of(text.split(",", -1))).orElse(List.of());
    }

    /** Returns whether {@link #CONFIRM} names a consequence. */
    public boolean confirms(String consequence) {
        return list(CONFIRM).contains(consequence);
    }

    /** Returns the rest of a value of {@link #CONFIRM} that begins with a prefix. */
    public Optional<String> confirmed(String prefix) {
        return list(CONFIRM).stream()
                .filter(consequence -> consequence.startsWith(prefix))
                .map(consequence -> consequence.substring(prefix.length()))
                .findFirst();
    }

    /** Returns whether unparsed arguments ask for help. */
    public static boolean asksForHelp(Collection<String> line) {
        for (String argument : line) {
            if (argument.equals("--")) {
                return false;
            } else if (argument.equals(HELP) || argument.equals("-h")) {
                return true;
            }
        }
        return false;
    }
}
