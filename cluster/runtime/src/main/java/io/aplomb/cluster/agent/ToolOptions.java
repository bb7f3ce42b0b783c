package io.aplomb.cluster.agent;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Parsed options of a command line, indexed by long name. Accepts the forms {@code -n x}, {@code
 * -nx}, {@code --name x} and {@code --name=x}. Immutable.
 */
final class ToolOptions {

    private final Map<String, String> values;

    private ToolOptions(Map<String, String> values) {
        this.values = values;
    }

    /**
     * Definition of an option that a command supports.
     *
     * @param longName the long name without leading hyphens
     * @param value whether the option takes a value
     * @param optional whether that value may be omitted
     */
    record OptionSpec(char letter, String longName, boolean value, boolean optional) {

        static OptionSpec flag(char letter, String longName) {
            return new OptionSpec(letter, longName, false, false);
        }

        static OptionSpec value(char letter, String longName) {
            return new OptionSpec(letter, longName, true, false);
        }

        static OptionSpec optionalValue(char letter, String longName) {
            return new OptionSpec(letter, longName, true, true);
        }
    }

    /**
     * Parses arguments. Returns empty if an option is unknown, a required value is missing or an
     * argument is not an option.
     */
    static Optional<ToolOptions> parse(List<String> arguments, List<OptionSpec> specs) {
        Map<String, String> values = new HashMap<>();
        int at = 0;
        while (at < arguments.size()) {
            String argument = arguments.get(at++);
            String attached = null;
            OptionSpec option;
            if (argument.startsWith("--")) {
                int equal = argument.indexOf('=');
                String name = equal < 0 ? argument.substring(2) : argument.substring(2, equal);
                attached = equal < 0 ? null : argument.substring(equal + 1);
                option = find(specs, one -> one.longName().equals(name));
            } else if (argument.startsWith("-") && argument.length() > 1) {
                char letter = argument.charAt(1);
                option = find(specs, one -> one.letter() == letter);
                if (option != null && argument.length() > 2) {
                    attached = argument.substring(2);
                    if (!option.value()) { // combined short options, such as -Gq
                        arguments = splice(arguments, at, "-" + attached);
                        attached = null;
                    }
                }
            } else {
                return Optional.empty();
            }
            if (option == null) {
                return Optional.empty();
            }
            String value = attached;
            if (value == null && option.value()) {
                boolean follows =
                        at < arguments.size()
                                && !(option.optional() && arguments.get(at).startsWith("-"));
                if (!follows && !option.optional()) {
                    return Optional.empty();
                }
                value = follows ? arguments.get(at++) : "";
            }
            values.put(option.longName(), value == null ? "" : value);
        }
        return Optional.of(new ToolOptions(values));
    }

    private static @Nullable OptionSpec find(
            List<OptionSpec> specs, java.util.function.Predicate<OptionSpec> predicate) {
        return specs.stream().filter(predicate).findFirst().orElse(null);
    }

    private static List<String> splice(List<String> arguments, int at, String argument) {
        List<String> longer = new java.util.ArrayList<>(arguments);
        longer.add(at, argument);
        return longer;
    }

    boolean has(String longName) {
        return values.containsKey(longName);
    }

    /** Returns the value of an option if it is present and not empty. */
    Optional<String> of(String longName) {
        return Optional.ofNullable(values.get(longName)).filter(value -> !value.isEmpty());
    }

    /** Returns the value of the first of two options that is present. */
    Optional<String> of(String longName, String otherName) {
        return of(longName).or(() -> of(otherName));
    }
}
