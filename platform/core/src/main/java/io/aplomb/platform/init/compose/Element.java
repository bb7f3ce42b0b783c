package io.aplomb.platform.init.compose;

import io.aplomb.base.SourcePosition;
import io.aplomb.base.yaml.YamlReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * A value of a Compose file. Its methods apply merge keys and interpolation, and report a value of
 * the wrong kind. Not thread-safe.
 *
 * @param key the node at which the value is named, or else the value itself
 * @param what its name in messages
 */
record Element(YamlReader yaml, Interpolation variables, Node key, Node node, String what) {
    private static final String MERGE = "<<";

    SourcePosition position() {
        Mark mark = key.getStartMark().orElseThrow();
        return new SourcePosition(mark.getName(), mark.getLine() + 1, mark.getColumn() + 1);
    }

    boolean isMap() {
        return node instanceof MappingNode;
    }

    boolean isList() {
        return node instanceof SequenceNode;
    }

    boolean isNull() {
        return node instanceof ScalarNode scalar
                && scalar.isPlain()
                && scalar.getValue().matches("|~|null|Null|NULL");
    }

    String text() {
        return variables.expand(yaml.text(node, what), position());
    }

    Setting setting() {
        return new Setting(text(), position());
    }

    /** Returns the items of a list. Another value is a list of one. */
    List<Element> items() {
        return isNull()
                ? List.of()
                : yaml.list(node).stream()
                        .map(item -> new Element(yaml, variables, item, item, what))
                        .toList();
    }

    /** Returns the entries of a map. Its own take precedence over those that it merges. */
    Map<String, Element> entries() {
        Map<String, Element> entries = new LinkedHashMap<>();
        if (!isNull()) {
            yaml.entries(node, what)
                    .forEach((name, entry) ->
                            entries.put(
                                    name,
                                    new Element(
                                            yaml,
                                            variables,
                                            entry.key(),
                                            entry.value(),
                                            "'" + name + "'")));
        }
        Optional.ofNullable(entries.remove(MERGE)).stream()
                .flatMap(merged -> merged.items().stream())
                .forEach(merged -> merged.entries().forEach(entries::putIfAbsent));
        return entries;
    }

    /** Returns the value at a path of keys, unless it is null. */
    Optional<Element> get(String... path) {
        Optional<Element> found = Optional.of(this);
        for (String name : path) {
            found = found.map(each -> each.entries().get(name)).filter(each -> !each.isNull());
        }
        return found;
    }

    List<Element> items(String name) {
        return get(name).map(Element::items).orElse(List.of());
    }

    /**
     * Returns a map, or a list of {@code NAME=VALUE}. A name without a value has an empty optional.
     */
    Map<Setting, Optional<String>> pairs() {
        Map<Setting, Optional<String>> pairs = new LinkedHashMap<>();
        if (isMap()) {
            entries()
                    .forEach((name, value) ->
                            pairs.put(
                                    new Setting(name, value.position()),
                                    Optional.of(value)
                                            .filter(each -> !each.isNull())
                                            .map(Element::text)));
        } else if (isList()) {
            for (Element item : items()) {
                String[] parts = item.text().split("=", 2);
                pairs.put(
                        new Setting(parts[0], item.position()),
                        parts.length == 2 ? Optional.of(parts[1]) : Optional.empty());
            }
        } else {
            refuse(what + " must be a map or a list", "check the indentation");
        }
        return pairs;
    }

    void refuse(String message, String suggestion) {
        yaml.error(key, message, suggestion);
    }
}
