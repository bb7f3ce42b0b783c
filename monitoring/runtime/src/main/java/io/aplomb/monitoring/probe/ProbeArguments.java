package io.aplomb.monitoring.probe;

import io.aplomb.monitoring.probe.Probe.InvalidArgumentsException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Parser for a monitor's arguments: options in the forms {@code -p 80}, {@code -p80}, {@code
 * --port=80} and {@code -port 80}, and positional arguments.
 */
final class ProbeArguments {

    private static final int MAX_PORT = 65_535;

    private final Map<String, List<String>> options = new LinkedHashMap<>();
    private final List<String> positional = new ArrayList<>();

    private ProbeArguments() {}

    /**
     * Parses the arguments.
     *
     * @param valued options that take a value
     * @param flags options that take none
     */
    static ProbeArguments of(List<String> arguments, Set<String> valued, Set<String> flags)
            throws InvalidArgumentsException {
        ProbeArguments parsed = new ProbeArguments();
        for (int i = 0; i < arguments.size(); i++) {
            String argument = arguments.get(i);
            if (!argument.startsWith("-") || argument.length() == 1) {
                parsed.positional.add(argument);
                continue;
            }
            String name = argument.replaceFirst("--?", "");
            int equals = name.indexOf('=');
            String first = name.substring(0, 1);
            if (flags.contains(name)) {
                parsed.add(name, "");
            } else if (equals > 0 && valued.contains(name.substring(0, equals))) {
                parsed.add(name.substring(0, equals), name.substring(equals + 1));
            } else if (valued.contains(name) && i + 1 < arguments.size()) {
                parsed.add(name, arguments.get(++i));
            } else if (name.length() > 1 && valued.contains(first) && !argument.startsWith("--")) {
                parsed.add(first, name.substring(1));
            } else if (valued.contains(name)) {
                throw new InvalidArgumentsException(argument + " needs a value");
            } else {
                throw new InvalidArgumentsException(
                        "unknown option %s; valid options are %s"
                                .formatted(argument, known(valued, flags)));
            }
        }
        return parsed;
    }

    private static String known(Set<String> valued, Set<String> flags) {
        List<String> names = new ArrayList<>(valued);
        names.addAll(flags);
        return String.join(
                " ",
                names.stream()
                        .sorted()
                        .map(name -> (name.length() == 1 ? "-" : "--") + name)
                        .toList());
    }

    private void add(String name, String value) {
        options.computeIfAbsent(name, _ -> new ArrayList<>()).add(value);
    }

    /** Returns the positional arguments. */
    List<String> positional() {
        return positional;
    }

    boolean has(String name) {
        return options.containsKey(name);
    }

    List<String> all(String name) {
        return options.getOrDefault(name, List.of());
    }

    Optional<String> text(String name) {
        return all(name).stream().reduce((_, last) -> last);
    }

    int number(String name, int defaultValue) throws InvalidArgumentsException {
        String text = text(name).orElse("");
        if (text.isEmpty()) {
            return defaultValue;
        }
        if (!text.matches("\\d{1,9}")) {
            throw new InvalidArgumentsException("-%s: '%s' is not a number".formatted(name, text));
        }
        return Integer.parseInt(text);
    }

    int port(String name, int defaultValue) throws InvalidArgumentsException {
        int port = number(name, defaultValue);
        if (port < 1 || port > MAX_PORT) {
            throw new InvalidArgumentsException("%d is not a valid port".formatted(port));
        }
        return port;
    }

    /** Returns an option given in seconds, converted to milliseconds. */
    int timeoutMs(String name, int defaultS) throws InvalidArgumentsException {
        return Math.clamp(number(name, defaultS), 1, 86_400) * 1000;
    }
}
