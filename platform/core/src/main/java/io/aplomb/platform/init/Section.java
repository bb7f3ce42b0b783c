package io.aplomb.platform.init;

import io.aplomb.base.SourcePosition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A map of the platform file that is being written. Each value has the place from which it was
 * inferred, and the first value of a key stays. Not thread-safe.
 */
public final class Section {
    private static final String INDENT = "  ";

    private sealed interface Value {}

    private record Scalar(String text, SourcePosition source) implements Value {}

    private record Items(Map<String, SourcePosition> sources) implements Value {}

    private record Nested(Section section) implements Value {}

    private final Map<String, Value> values = new LinkedHashMap<>();

    /** Sets a key, unless it has a value. */
    public void put(String key, String text, SourcePosition source) {
        values.putIfAbsent(key, new Scalar(text, source));
    }

    /** Adds an item to the list of a key. */
    public void add(String key, String item, SourcePosition source) {
        if (values.computeIfAbsent(key, _ -> new Items(new LinkedHashMap<>()))
                instanceof Items list) {
            list.sources().putIfAbsent(item, source);
        }
    }

    /** Returns the map of a key. If the key has another kind of value, the map is not written. */
    public Section section(String key) {
        return values.computeIfAbsent(key, _ -> new Nested(new Section())) instanceof Nested nested
                ? nested.section()
                : new Section();
    }

    public boolean has(String key) {
        return values.containsKey(key);
    }

    /** Returns the single value of a key. */
    public Optional<String> text(String key) {
        return values.get(key) instanceof Scalar scalar
                ? Optional.of(scalar.text())
                : Optional.empty();
    }

    /** Returns the lines of YAML, after a change of each text. */
    List<String> lines(UnaryOperator<String> change) {
        List<String> lines = new ArrayList<>();
        values.forEach((key, value) -> {
            String name = quoted(key) + ":";
            List<String> inner = new ArrayList<>();
            switch (value) {
                case Scalar(String text, SourcePosition source) ->
                        lines.add(name + " " + commented(change.apply(text), source));
                case Items list ->
                        list.sources()
                                .forEach((item, source) ->
                                        inner.add("- " + commented(change.apply(item), source)));
                case Nested nested -> inner.addAll(nested.section().lines(change));
            }
            if (!inner.isEmpty()) {
                lines.add(name);
                inner.forEach(line -> lines.add(INDENT + line));
            }
        });
        return lines;
    }

    private static String commented(String text, SourcePosition source) {
        return quoted(text) + "  " + comment(place(source));
    }

    /** Returns a position as {@code FILE:LINE}. */
    static String place(SourcePosition source) {
        return new SourcePosition(source.file(), source.line(), 0).toString();
    }

    /** Returns a comment of one line, whatever the text has. */
    static String comment(String text) {
        return "# " + text.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?");
    }

    /** Returns a text of one line as a YAML scalar, which is valid in brackets too. */
    public static String quoted(String text) {
        return text.matches("(?!(?i:null)$)[\\w./]([\\w./ =$@+-]*[\\w./])?")
                ? text
                : "'" + text.replace("'", "''") + "'";
    }
}
