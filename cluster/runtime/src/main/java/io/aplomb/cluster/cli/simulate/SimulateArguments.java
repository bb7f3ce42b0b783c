package io.aplomb.cluster.cli.simulate;

import io.aplomb.base.Suggestions;
import io.aplomb.host.text.MessageLanguage;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Parsed arguments of one simulation, in the syntax of {@code crm_simulate}. Short options may be
 * combined ({@code -Sx cib.xml}), and a value may be attached ({@code -xcib.xml}, {@code
 * --xml-file=cib.xml}). As in {@code crm_simulate}, arguments without a leading dash are ignored.
 */
record SimulateArguments(Map<SimulateOption, List<String>> options) {

    /** Thrown for invalid arguments. The message names the argument and the reason. */
    static final class UsageException extends Exception {
        private static final long serialVersionUID = 1;

        UsageException(String message) {
            super(message);
        }
    }

    static SimulateArguments parse(List<String> arguments) throws UsageException {
        Map<SimulateOption, List<String>> options = new EnumMap<>(SimulateOption.class);
        int next = 0;
        while (next < arguments.size()) {
            String argument = arguments.get(next++);
            if (argument.startsWith("--")) {
                next = parseLongOption(argument, arguments, next, options);
            } else if (argument.startsWith("-") && argument.length() > 1) {
                next = parseShortOptions(argument, arguments, next, options);
            }
        }
        return new SimulateArguments(options);
    }

    private static int parseLongOption(
            String argument,
            List<String> arguments,
            int next,
            Map<SimulateOption, List<String>> options)
            throws UsageException {
        int equals = argument.indexOf('=');
        String name = equals < 0 ? argument : argument.substring(0, equals);
        SimulateOption option = SimulateOption.ofLongName(name).orElseThrow(() -> unknown(name));
        if (!option.takesValue()) {
            if (equals >= 0) {
                throw new UsageException("option " + name + " takes no value");
            }
            addValue(options, option, "");
            return next;
        }
        if (equals >= 0) {
            addValue(options, option, argument.substring(equals + 1));
            return next;
        }
        addValue(options, option, valueAt(arguments, next, name));
        return next + 1;
    }

    private static int parseShortOptions(
            String argument,
            List<String> arguments,
            int next,
            Map<SimulateOption, List<String>> options)
            throws UsageException {
        for (int i = 1; i < argument.length(); i++) {
            String name = "-" + argument.charAt(i);
            SimulateOption option =
                    SimulateOption.ofLetter(argument.charAt(i)).orElseThrow(() -> unknown(name));
            if (!option.takesValue()) {
                addValue(options, option, "");
            } else if (i + 1 < argument.length()) {
                addValue(options, option, argument.substring(i + 1));
                return next;
            } else {
                addValue(options, option, valueAt(arguments, next, name));
                return next + 1;
            }
        }
        return next;
    }

    private static String valueAt(List<String> arguments, int at, String name)
            throws UsageException {
        if (at >= arguments.size()) {
            throw new UsageException("option " + name + " needs a value");
        }
        return arguments.get(at);
    }

    private static UsageException unknown(String name) {
        return new UsageException(
                "unknown option '"
                        + name
                        + "'"
                        + Suggestions.nearest(name, SimulateOption.longNames())
                                .map(near -> "; did you mean '" + near + "'?")
                                .orElse(""));
    }

    private static void addValue(
            Map<SimulateOption, List<String>> options, SimulateOption option, String value)
            throws UsageException {
        if (option == SimulateOption.LANGUAGE) {
            Optional<String> problem = MessageLanguage.problem(value);
            if (problem.isPresent()) {
                throw new UsageException(problem.get());
            }
        }
        options.computeIfAbsent(option, added -> new ArrayList<>()).add(value);
    }

    boolean has(SimulateOption option) {
        return options.containsKey(option);
    }

    /** Returns the last value of an option. */
    Optional<String> value(SimulateOption option) {
        List<String> values = values(option);
        return values.isEmpty() ? Optional.empty() : Optional.of(values.getLast());
    }

    /** Returns all values of an option. */
    List<String> values(SimulateOption option) {
        return options.getOrDefault(option, List.of());
    }

    /** Returns a copy with a different input file. */
    SimulateArguments withInputFile(String file) {
        Map<SimulateOption, List<String>> changed = new EnumMap<>(SimulateOption.class);
        changed.putAll(options);
        changed.put(SimulateOption.XML_FILE, List.of(file));
        return new SimulateArguments(changed);
    }
}
