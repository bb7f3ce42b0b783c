package io.aplomb.system.cluster.lab;

import io.aplomb.testkit.LinearizabilityChecker.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Model of a cluster's configuration for {@link ConfigurationClient}s: its epoch, which each change
 * increments, and the values of some properties. A history stores it as one line of text.
 */
record Configuration(long epoch, List<String> values) {
    /** Properties used only by this test. */
    static final List<String> PROPERTIES = List.of("history-a", "history-b", "history-c");

    private static final Pattern EPOCH = Pattern.compile(" epoch=\"(\\d+)\"");
    private static final Pattern UPDATES = Pattern.compile(" num_updates=\"\\d+\"");

    Configuration {
        values = List.copyOf(values);
    }

    /**
     * Extracts the model from a CIB as printed by {@code cluster cib}. Missing values are empty.
     */
    static Configuration in(String cib) {
        List<String> values = new ArrayList<>();
        for (String property : PROPERTIES) {
            values.add(found(value(property), cib).orElse(""));
        }
        return new Configuration(Long.parseLong(found(EPOCH, cib).orElseThrow()), values);
    }

    private static Pattern value(String property) {
        return Pattern.compile("(?<=name=\"" + property + "\" value=\")([^\"]*)");
    }

    private static Optional<String> found(Pattern pattern, String cib) {
        Matcher matcher = pattern.matcher(cib);
        return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    /** Returns the CIB with a new value for one property. */
    static String edited(String cib, int property, String value) {
        return value(PROPERTIES.get(property)).matcher(cib).replaceFirst(value);
    }

    /**
     * Returns the CIB with a huge num_updates, so that only its epoch can cause a rejection while
     * the status keeps changing.
     */
    static String withoutStatus(String cib) {
        return UPDATES.matcher(cib).replaceFirst(" num_updates=\"999999999\"");
    }

    /** Parses the line stored in a history. */
    private static Configuration parse(String line) {
        String[] tokens = line.split(" ", -1);
        return new Configuration(
                Long.parseLong(tokens[0]), List.of(tokens).subList(1, tokens.length));
    }

    @Override
    public String toString() {
        return epoch + " " + String.join(" ", values);
    }

    /** Returns the configuration that results from writing these values. */
    Configuration next(List<String> written) {
        return new Configuration(epoch + 1, written);
    }

    private Configuration next(int property, String value) {
        List<String> changed = new ArrayList<>(values);
        changed.set(property, value);
        return next(changed);
    }

    /** Operation that sets one property unconditionally. */
    record PropertySet(int property, String value) implements Operation {
        @Override
        public Optional<String> after(String before) {
            return Optional.of(parse(before).next(property, value).toString());
        }
    }

    /** Operation that replaces all values unconditionally. */
    record Written(List<String> values) implements Operation {
        Written {
            values = List.copyOf(values);
        }

        @Override
        public Optional<String> after(String before) {
            return Optional.of(parse(before).next(values).toString());
        }
    }
}
