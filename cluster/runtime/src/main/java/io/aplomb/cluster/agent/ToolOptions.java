package io.aplomb.cluster.agent;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Parsed options of a command line, indexed by long name. Accepts the forms {@code -n x}, {@code -nx}, {@code --name x} and {@code --name=x}. Immutable. */
final class ToolOptions {

    private final Map<String, String> given;

    private ToolOptions(Map<String, String> given) {
        this.given = given;
    }

    /** Definition of an option that a command supports. @param longName the long name without leading hyphens @param value whether the option takes a value @param optional whether that value may be omitted */
    record Known(char letter, String longName, boolean value, boolean optional) {

        static Known flag(char letter, String longName) {
            return new Known(letter, longName, false, false);
        }

        static Known value(char letter, String longName) {
            return new Known(letter, longName, true, false);
        }

        static Known maybe(char letter, String longName) {
            return new Known(letter, longName, true, true);
        }
    }

    /** Parses arguments. Returns empty if an option is unknown, a required value is missing or an argument is not an option. */
    static Optional<ToolOptions> parse(List<String> words, List<Known> known) {
        Map<String, String> given = new HashMap<>();
        int at = 0;
        while (at < words.size()) {
            String word = words.get(at++);
            String attached = null;
            Known option;
            if (word.startsWith("--")) {
                int equal = word.indexOf('=');
                String name = equal < 0 ? word.substring(2) : word.substring(2, equal);
                attached = equal < 0 ? null : word.substring(equal + 1);
                option = find(known, one -> one.longName().equals(name));
            } else if (word.startsWith("-") && word.length() > 1) {
                char letter = word.charAt(1);
                option = find(known, one -> one.letter() == letter);
                if (option != null && word.length() > 2) {
                    attached = word.substring(2);
                    if (!option.value()) { // combined short options, such as -Gq
                        words = splice(words, at, "-" + attached);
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
                        at < words.size() && !(option.optional() && words.get(at).startsWith("-"));
                if (!follows && !option.optional()) {
                    return Optional.empty();
                }
                value = follows ? words.get(at++) : "";
            }
            given.put(option.longName(), value == null ? "" : value);
        }
        return Optional.of(new ToolOptions(given));
    }

    private static @Nullable Known find(
            List<Known> known, java.util.function.Predicate<Known> which) {
        return known.stream().filter(which).findFirst().orElse(null);
    }

    private static List<String> splice(List<String> words, int at, String word) {
        List<String> longer = new java.util.ArrayList<>(words);
        longer.add(at, word);
        return longer;
    }

    boolean has(String longName) {
        return given.containsKey(longName);
    }

    /** Returns the value of an option if it is present and not empty. */
    Optional<String> of(String longName) {
        return Optional.ofNullable(given.get(longName)).filter(value -> !value.isEmpty());
    }

    /** Returns the value of the first of two options that is present. */
    Optional<String> of(String longName, String otherName) {
        return of(longName).or(() -> of(otherName));
    }
}
