package io.aplomb.testkit;

import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Renders a tree of records as indented lines, one per component, for comparison with a golden
 * file. Components that are null, empty, false or 0 are omitted.
 */
public final class RecordDump {

    private final StringBuilder out = new StringBuilder();
    private final Function<Object, @Nullable String> inline;
    private final Predicate<Object> omitted;

    private RecordDump(Function<Object, @Nullable String> inline, Predicate<Object> omitted) {
        this.inline = inline;
        this.omitted = omitted;
    }

    /**
     * Returns the rendered model.
     *
     * @param inline returns the one-line form of a value, or null to render it by its structure
     * @param omitted selects further components to omit
     */
    public static String of(
            Record model, Function<Object, @Nullable String> inline, Predicate<Object> omitted) {
        RecordDump dump = new RecordDump(inline, omitted);
        dump.components(model, 0);
        return dump.out.toString();
    }

    private void components(Record value, int depth) {
        for (RecordComponent component : value.getClass().getRecordComponents()) {
            Object part = read(component, value);
            if (part == null || isEmpty(part) || omitted.test(part)) {
                continue;
            }
            line(depth, component.getName(), part);
        }
    }

    private void line(int depth, String name, Object value) {
        out.append("  ".repeat(depth)).append(name);
        String simple = value instanceof String string ? string : inline.apply(value);
        if (simple != null) {
            String text = simple.replace("\r", "\\r").replace("\n", "\\n");
            out.append(' ').append(text).append('\n');
            return;
        }
        switch (value) {
            case Set<?> items -> {
                out.append('\n');
                items.stream()
                        .map(Object::toString)
                        .sorted()
                        .forEach(item -> line(depth + 1, "-", item));
            }
            case Collection<?> items -> {
                out.append('\n');
                items.forEach(item -> line(depth + 1, "-", item));
            }
            case Map<?, ?> entries -> {
                out.append('\n');
                Map<String, Object> sorted = new TreeMap<>();
                entries.forEach((key, item) -> sorted.put(key.toString(), item));
                sorted.forEach((key, item) -> line(depth + 1, key, item));
            }
            case Record nested -> {
                out.append(' ').append(nested.getClass().getSimpleName()).append('\n');
                components(nested, depth + 1);
            }
            default -> out.append(' ').append(value).append('\n');
        }
    }

    private static boolean isEmpty(Object value) {
        return switch (value) {
            case Boolean truth -> !truth;
            case Number number -> number.longValue() == 0;
            case Collection<?> items -> items.isEmpty();
            case Map<?, ?> entries -> entries.isEmpty();
            default -> false;
        };
    }

    private static @Nullable Object read(RecordComponent component, Record value) {
        try {
            var accessor = component.getAccessor();
            accessor.setAccessible(true);
            return accessor.invoke(value);
        } catch (ReflectiveOperationException impossible) {
            throw new LinkageError("a record's own accessor", impossible);
        }
    }
}
