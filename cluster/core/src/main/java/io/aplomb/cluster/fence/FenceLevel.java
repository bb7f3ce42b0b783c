package io.aplomb.cluster.fence;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A level of the fencing topology: devices that must all succeed to fence a target. Immutable.
 *
 * @param index from 1 to 9; levels are tried in ascending order
 * @param devices the devices, in execution order
 */
public record FenceLevel(Target target, int index, List<String> devices) {

    public FenceLevel {
        devices = List.copyOf(devices);
    }

    /** Selector for the nodes that a level applies to. */
    public sealed interface Target {

        /** Returns whether the selector matches the node. */
        boolean matches(String node, Map<String, String> attributes);
    }

    /** Selects one node by name. */
    public record Name(String name) implements Target {
        @Override
        public boolean matches(String node, Map<String, String> attributes) {
            return name.equalsIgnoreCase(node);
        }
    }

    /** Selects the nodes whose name contains a match of an extended regular expression. */
    public record NamePattern(String expression) implements Target {
        @Override
        public boolean matches(String node, Map<String, String> attributes) {
            return pattern(expression).map(each -> each.matcher(node).find()).orElse(false);
        }

        private static Optional<Pattern> pattern(String expression) {
            try {
                return Optional.of(Pattern.compile(expression));
            } catch (PatternSyntaxException invalid) {
                return Optional.empty();
            }
        }
    }

    /** Selects the nodes that have an attribute value. */
    public record Attribute(String name, String value) implements Target {
        @Override
        public boolean matches(String node, Map<String, String> attributes) {
            String found = attributes.get(name);
            return found != null
                    && found.toLowerCase(Locale.ROOT).equals(value.toLowerCase(Locale.ROOT));
        }
    }
}
