package io.aplomb.cluster.pcs;

import io.aplomb.base.BundledText;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The definitions of the cluster properties, loaded from {@code properties.txt}. */
final class ClusterProperties {

    private static final String FILE = "properties.txt";
    private static final Map<String, Property> ALL = read();

    private ClusterProperties() {}

    /**
     * The definition of one property.
     *
     * @param choices the values of a select; otherwise empty
     * @param readOnly whether only the cluster sets it
     * @param advanced whether it is for expert use
     * @param ignored whether it is accepted for compatibility but has no effect in Aplomb
     */
    record Property(
            String name,
            String type,
            String defaultValue,
            List<String> choices,
            boolean readOnly,
            boolean advanced,
            boolean ignored,
            String description) {

        /**
         * Returns a description of the allowed values if the value is invalid, otherwise the empty
         * string.
         */
        String hintIfInvalid(String value) {
            boolean valid =
                    switch (type) {
                        case "boolean" -> OptionChecks.isBoolean(value);
                        case "integer" -> Scores.isScore(value);
                        case "percentage" -> OptionChecks.isPercentage(value);
                        case "time" -> OptionChecks.isInterval(value);
                        case "select" -> choices.contains(value);
                        default -> true;
                    };
            return valid ? "" : allowedValues();
        }

        private String allowedValues() {
            return switch (type) {
                case "boolean" -> OptionChecks.booleans();
                case "integer" -> "an integer or INFINITY or -INFINITY";
                case "percentage" ->
                        "a non-negative integer followed by '%' (e.g. 0%, 50%, 200%, ...)";
                case "time" -> "time interval (e.g. 1, 2s, 3m, 4h, ...)";
                default -> ListFormatter.list(choices);
            };
        }
    }

    /** Returns all properties by name. */
    static Map<String, Property> all() {
        return ALL;
    }

    /** Returns the names that a user may set. */
    static Set<String> settable() {
        Set<String> names = new TreeSet<>();
        ALL.values().stream().filter(one -> !one.readOnly()).forEach(one -> names.add(one.name()));
        return names;
    }

    /** Returns the default values, as {@code --defaults} lists them. */
    static Map<String, String> defaults() {
        Map<String, String> defaults = new TreeMap<>();
        ALL.values().forEach(one -> defaults.put(one.name(), one.defaultValue()));
        defaults.remove("dc-version");
        defaults.remove("cluster-infrastructure");
        return defaults;
    }

    private static Map<String, Property> read() {
        Map<String, Property> all = new TreeMap<>();
        BundledText.rows(ClusterProperties.class, FILE)
                .map(ClusterProperties::property)
                .forEach(property -> all.put(property.name(), property));
        return all;
    }

    private static Property property(String line) {
        List<String> fields = Arrays.stream(line.split("\\|", 6)).map(String::strip).toList();
        String choices = fields.get(3);
        String flags = fields.get(4);
        return new Property(
                fields.get(0),
                fields.get(1),
                fields.get(2),
                choices.isEmpty() ? List.of() : List.of(choices.split(" ", -1)),
                flags.contains("R"),
                flags.contains("A"),
                flags.contains("K"),
                fields.get(5));
    }
}
