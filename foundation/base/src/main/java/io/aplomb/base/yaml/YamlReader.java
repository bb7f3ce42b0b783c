package io.aplomb.base.yaml;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.Suggestions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * Typed access to a YAML document. Errors are recorded with their position, and parsing continues.
 * Not thread-safe.
 */
public final class YamlReader {
    private final String file;
    private final Diagnostics findings;

    public YamlReader(String file, Diagnostics findings) {
        this.file = file;
        this.findings = findings;
    }

    /** Returns the root node; empty if the text is empty or not valid YAML. */
    public Optional<Node> parse(String text) {
        findings.source(file, text.lines().toList());
        LoadSettings settings = LoadSettings.builder().setLabel(file).build();
        try {
            Optional<Node> root = new Compose(settings).composeString(text);
            if (root.isEmpty()) {
                findings.error(SourcePosition.ofFile(file), 0, "the file is empty");
            }
            return root;
        } catch (MarkedYamlEngineException invalid) {
            Optional<Mark> mark = invalid.getProblemMark().or(invalid::getContextMark);
            findings.error(
                    position(mark),
                    0,
                    "not YAML: " + invalid.getProblem(),
                    "check the indentation, the brackets and the quotes, here and in the lines before");
            return Optional.empty();
        } catch (YamlEngineException invalid) {
            findings.error(SourcePosition.ofFile(file), 0, "not YAML: " + invalid.getMessage());
            return Optional.empty();
        }
    }

    private SourcePosition position(Optional<Mark> mark) {
        // A node can be that of another reader's file.
        return mark.map(
                        at ->
                                new SourcePosition(
                                        at.getName(), at.getLine() + 1, at.getColumn() + 1))
                .orElse(SourcePosition.ofFile(file));
    }

    public void error(Node at, String message) {
        findings.error(position(at.getStartMark()), width(at), message);
    }

    public void error(Node at, String message, String suggestion) {
        findings.error(position(at.getStartMark()), width(at), message, suggestion);
    }

    /** Reports an unknown name, with a suggestion from the known ones. */
    public void unknown(Node at, String message, String name, Collection<String> known) {
        error(at, message, Suggestions.advice(name, known));
    }

    private static int width(Node node) {
        return node instanceof ScalarNode scalar && scalar.isPlain()
                ? scalar.getValue().length()
                : 1;
    }

    /** A key and value of a mapping. */
    public record Entry(ScalarNode key, Node value) {
        public String name() {
            return key.getValue();
        }
    }

    /** Returns the entries of a mapping in order, reporting duplicate keys. */
    public Map<String, Entry> entries(Node node, String what) {
        Map<String, Entry> result = new LinkedHashMap<>();
        if (!(node instanceof MappingNode map)) {
            error(
                    node,
                    what + " must be a map of names and values",
                    "check the indentation, or write: name: value");
            return result;
        }
        for (NodeTuple tuple : map.getValue()) {
            if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
                error(tuple.getKeyNode(), "a name must be a scalar");
            } else if (result.putIfAbsent(key.getValue(), new Entry(key, tuple.getValueNode()))
                    != null) {
                error(key, "'" + key.getValue() + "' appears twice", "remove one of them");
            }
        }
        return result;
    }

    /** Returns the entries of a mapping, reporting keys that are not among the known ones. */
    public Map<String, Entry> fields(Node node, String what, List<String> known) {
        Map<String, Entry> result = entries(node, what);
        for (Entry entry : result.values()) {
            if (!known.contains(entry.name())) {
                unknown(
                        entry.key(),
                        "%s has no '%s'".formatted(what, entry.name()),
                        entry.name(),
                        known);
            }
        }
        return result;
    }

    /** Returns a scalar as written, or an empty string if the node is not a scalar. */
    public String text(Node node, String what) {
        if (node instanceof ScalarNode scalar) {
            return scalar.getValue();
        }
        error(node, what + " must be a single value");
        return "";
    }

    /** Returns the items of a sequence. Any other node counts as a sequence of one. */
    public List<Node> list(Node node) {
        return node instanceof SequenceNode list ? list.getValue() : List.of(node);
    }

    public List<String> texts(Node node, String what) {
        List<String> result = new ArrayList<>();
        list(node).forEach(each -> result.add(text(each, what)));
        return result;
    }
}
