package io.aplomb.platform.file;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.snakeyaml.engine.v2.nodes.Node;

/**
 * A YAML value that has been checked against its {@link Shape}. A part with an error is left out,
 * so that the reader can go on and report the other errors too.
 *
 * @param at the node at which errors about the value are reported
 * @param text its text if it is a scalar, or an abbreviated section
 * @param items its items if it is a list
 * @param children its values if it is a map
 * @param written the keys of the map, including those whose values are left out
 */
record Value(
        Node at, String text, List<Value> items, Map<String, Value> children, Set<String> written) {
    boolean has(String key) {
        return written.contains(key);
    }

    Optional<Value> get(String key) {
        return Optional.ofNullable(children.get(key));
    }

    /** Returns the node of a key's value, or else this one. */
    Node at(String key) {
        return get(key).map(Value::at).orElse(at);
    }

    Optional<String> text(String key) {
        return get(key).map(Value::text);
    }

    int count(String key, int defaultValue) {
        return text(key).map(Integer::parseInt).orElse(defaultValue);
    }

    boolean flag(String key, boolean defaultValue) {
        return text(key).map(Boolean::parseBoolean).orElse(defaultValue);
    }

    List<Value> items(String key) {
        return get(key).map(Value::items).orElse(List.of());
    }

    List<String> texts(String key) {
        return items(key).stream().map(Value::text).toList();
    }

    Map<String, Value> children(String key) {
        return get(key).map(Value::children).orElse(Map.of());
    }

    /** Returns the texts of a map, in the order of their keys. */
    Map<String, String> pairs(String key) {
        Map<String, String> pairs = new TreeMap<>();
        children(key).forEach((name, value) -> pairs.put(name, value.text()));
        return Collections.unmodifiableMap(pairs);
    }
}
