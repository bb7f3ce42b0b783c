package io.aplomb.base.yaml;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;

/**
 * The examination of a document's events, before they become a tree. An alias counts like a copy of
 * what it names, so a short text cannot stand for a huge tree. Not thread-safe.
 */
final class DocumentCheck {
    /** The library builds the tree by recursion. No valid file has nearly this depth. */
    private static final int MAX_DEPTH = 32;

    /** The keys, values, lists and maps. So many take some tens of megabytes. */
    private static final int MAX_NODES = 100_000;

    /** Only aliases can make the values longer than the file. */
    private static final int MAX_CHARS = 4 << 20;

    private record Size(int nodes, int chars, int depth) {}

    /** A list or a map that has not ended, with the totals before its start. */
    private static final class Open {
        final Optional<Anchor> anchor;
        final int nodesBefore;
        final int charsBefore;
        int depth = 1;

        Open(Optional<Anchor> anchor, int nodesBefore, int charsBefore) {
            this.anchor = anchor;
            this.nodesBefore = nodesBefore;
            this.charsBefore = charsBefore;
        }
    }

    private final Deque<Open> open = new ArrayDeque<>();
    private final Map<Anchor, Size> anchors = new HashMap<>();
    private int nodes;
    private int chars;

    /** Takes the next event, and returns why the document is refused there. */
    Optional<String> problem(Event event) {
        return switch (event) {
            case ScalarEvent scalar -> scalar(scalar);
            case AliasEvent alias -> alias(alias.getAlias());
            case CollectionStartEvent start -> {
                open.push(new Open(start.getAnchor(), nodes, chars));
                yield add(new Size(1, 0, 0));
            }
            case CollectionEndEvent _ -> {
                Open ended = open.pop();
                Size size =
                        new Size(nodes - ended.nodesBefore, chars - ended.charsBefore, ended.depth);
                ended.anchor.ifPresent(anchor -> anchors.put(anchor, size));
                yield add(new Size(0, 0, ended.depth));
            }
            default -> Optional.empty();
        };
    }

    private Optional<String> scalar(ScalarEvent scalar) {
        Size size = new Size(1, scalar.getValue().length(), 0);
        scalar.getAnchor().ifPresent(anchor -> anchors.put(anchor, size));
        return add(size);
    }

    private Optional<String> alias(Anchor name) {
        if (open.stream().anyMatch(each -> each.anchor.equals(Optional.of(name)))) {
            return Optional.of("this alias is inside the value that it names");
        }
        Size size = anchors.get(name);
        return size == null
                ? Optional.of(
                        "this alias names no anchor; a value that begins with '*' needs quotes")
                : add(size);
    }

    private Optional<String> add(Size size) {
        nodes += size.nodes();
        chars += size.chars();
        if (!open.isEmpty()) {
            open.element().depth = Math.max(open.element().depth, size.depth() + 1);
        }
        if (open.size() + size.depth() > MAX_DEPTH) {
            return Optional.of("lists and maps are nested more than %d deep".formatted(MAX_DEPTH));
        } else if (nodes > MAX_NODES) {
            return Optional.of("the file has more than %d keys and values".formatted(MAX_NODES));
        }
        return chars > MAX_CHARS
                ? Optional.of(
                        "with its aliases, the file has more than %d characters"
                                .formatted(MAX_CHARS))
                : Optional.empty();
    }
}
