package io.aplomb.cluster.pcs;

import java.util.Set;

/** An argument with an optional type prefix: {@code regexp%^web}, {@code attrib%rack=1}. */
record TypedArgument(String type, String value) {

    /** Parses an argument. A missing or empty prefix selects the default type. */
    static TypedArgument parse(String arg, Set<String> types, String defaultType) {
        int percent = arg.indexOf('%');
        if (percent < 0) {
            return new TypedArgument(defaultType, arg);
        }
        String type = arg.substring(0, percent);
        String value = arg.substring(percent + 1);
        if (type.isEmpty()) {
            return new TypedArgument(defaultType, value);
        }
        if (!types.contains(type)) {
            throw InvalidCommand.because(
                    "'%s' is not an allowed type for '%s', use %s"
                            .formatted(
                                    type,
                                    arg,
                                    String.join(", ", types.stream().sorted().toList())));
        }
        return new TypedArgument(type, value);
    }
}
