package io.aplomb.cluster.cli;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Immutable command line split into options and operands, for commands with a fixed set of options.
 *
 * @param operands the arguments that are not options
 * @param options the option values by name, including dashes; an empty string for an option without
 *     a value
 */
public record Arguments(List<String> operands, Map<String, String> options) {
    /** The empty command line. */
    public static final Arguments NONE = new Arguments(List.of(), Map.of());

    /** Makes unmodifiable copies. */
    public Arguments {
        operands = List.copyOf(operands);
        options = Collections.unmodifiableMap(new LinkedHashMap<>(options));
    }

    /**
     * Parses a command line. Options may appear anywhere, and {@code --name=value} is equivalent to
     * {@code --name value}.
     *
     * @param flags the options that take no value, or an optional one after {@code =}
     * @param valued the options that require a value
     * @throws CommandFailure for any other option
     */
    public static Arguments of(List<String> line, Set<String> flags, Set<String> valued)
            throws CommandFailure {
        List<String> operands = new ArrayList<>();
        Map<String, String> options = new LinkedHashMap<>();
        for (int i = 0; i < line.size(); i++) {
            String argument = line.get(i);
            if (!argument.startsWith("-") || argument.equals("-")) {
                operands.add(argument);
                continue;
            }
            int equals = argument.startsWith("--") ? argument.indexOf('=') : -1;
            String name = equals < 0 ? argument : argument.substring(0, equals);
            if (flags.contains(name)) {
                options.put(name, equals < 0 ? "" : argument.substring(equals + 1));
            } else if (!valued.contains(name)) {
                throw CommandFailure.because(
                        "Specified option '%s' is not supported in this command".formatted(name));
            } else if (equals >= 0) {
                options.put(name, argument.substring(equals + 1));
            } else if (i + 1 < line.size()) {
                options.put(name, line.get(++i));
            } else {
                throw CommandFailure.because("option %s requires an argument".formatted(name));
            }
        }
        return new Arguments(operands, options);
    }

    /** Returns whether an option is present. */
    public boolean has(String name) {
        return options.containsKey(name);
    }

    /** Returns the value of an option. */
    public Optional<String> value(String name) {
        return Optional.ofNullable(options.get(name));
    }

    /**
     * Returns the timeout of {@code --wait} in seconds: 0 if it has no value, or empty if the
     * option is absent.
     */
    public OptionalLong waitSeconds() throws CommandFailure {
        String value = options.get("--wait");
        if (value == null) {
            return OptionalLong.empty();
        }
        if (value.isEmpty()) {
            return OptionalLong.of(0);
        }
        try {
            return OptionalLong.of(Long.parseUnsignedLong(value));
        } catch (NumberFormatException _) {
            throw CommandFailure.because(
                    "%s is not a valid number of seconds to wait".formatted(value));
        }
    }
}
