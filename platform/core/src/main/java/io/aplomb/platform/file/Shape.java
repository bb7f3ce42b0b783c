package io.aplomb.platform.file;

import java.util.List;

/** The form that a YAML value must have. The reader and the JSON Schema both derive from it. */
sealed interface Shape {
    /**
     * A scalar that matches a pattern.
     *
     * @param pattern in the syntax that Java and ECMAScript share
     * @param expected the pattern in words
     * @param maxBytes its length in UTF-8
     */
    record Text(String pattern, String expected, int maxBytes) implements Shape {
        /** Enough for a name or a path. Java matches each repetition of a group by recursion. */
        private static final int NAME_BYTES = 1024;

        /**
         * The length of a command or a variable. Linux passes 128 KiB, of which Aplomb needs some.
         */
        static final int LINE_BYTES = 120 << 10;

        /** The length of a URL, which RFC 9110 section 4.1 recommends to support. */
        static final int URL_BYTES = 8000;

        Text(String pattern, String expected) {
            this(pattern, expected, NAME_BYTES);
        }
    }

    /** Any scalar on one line, including a number or a boolean. */
    record Scalar() implements Shape {}

    /** One of some labels. */
    record Choice(List<String> labels) implements Shape {}

    /** An integer in a closed range. */
    record Count(int min, int max) implements Shape {}

    /** A boolean. */
    record Flag() implements Shape {}

    /** A list that is not empty, or a single item. */
    record Many(Text item) implements Shape {}

    /** A map whose keys the user chooses. */
    record Named(Text key, Shape value) implements Shape {}

    /** A map with known keys. */
    record Section(List<Key> keys) implements Shape {
        Section(Key... keys) {
            this(List.of(keys));
        }

        List<String> names() {
            return keys.stream().map(Key::name).toList();
        }
    }

    /** A section, or only the value of its first key. */
    record Abbreviated(Section section) implements Shape {
        Key first() {
            return section.keys().getFirst();
        }
    }

    /**
     * A section, or the word {@code none}. The {@link Value} of its parent then has the key, but no
     * value for it.
     */
    record Declinable(Section section) implements Shape {
        static final String NONE = "none";
    }

    /** A key of a section. */
    record Key(String name, boolean required, Shape shape, String description) {
        static Key required(String name, Shape shape, String description) {
            return new Key(name, true, shape, description);
        }

        static Key optional(String name, Shape shape, String description) {
            return new Key(name, false, shape, description);
        }
    }
}
