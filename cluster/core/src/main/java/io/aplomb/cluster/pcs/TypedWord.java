package io.aplomb.cluster.pcs;

import java.util.Set;

/** An argument with an optional type prefix: {@code regexp%^web}, {@code attrib%rack=1}. */
record TypedWord(String type, String value) {

    /** Parses an argument. A missing or empty prefix selects the default type. */
    static TypedWord parse(String word, Set<String> types, String standard) {
        int percent = word.indexOf('%');
        if (percent < 0) {
            return new TypedWord(standard, word);
        }
        String type = word.substring(0, percent);
        String value = word.substring(percent + 1);
        if (type.isEmpty()) {
            return new TypedWord(standard, value);
        }
        if (!types.contains(type)) {
            throw InvalidCommand.because(
                    "'%s' is not an allowed type for '%s', use %s"
                            .formatted(
                                    type,
                                    word,
                                    String.join(", ", types.stream().sorted().toList())));
        }
        return new TypedWord(type, value);
    }
}
