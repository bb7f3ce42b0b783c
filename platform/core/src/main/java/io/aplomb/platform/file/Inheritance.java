package io.aplomb.platform.file;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.yaml.YamlReader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Present;
import org.snakeyaml.engine.v2.api.lowlevel.Serialize;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * The merge of a platform file with the files that it extends. The nodes keep their positions, so
 * an error is reported in the file that has the value. Not thread-safe.
 *
 * @param bases returns the text of a file beside the first, if it exists
 */
record Inheritance(
        Function<String, Optional<String>> bases, Diagnostics diagnostics, Diagnostics slips) {
    static final String KEY = "extends";

    /** A longer chain is a cycle, or too hard to follow. */
    private static final int MAX_BASES = 4;

    /**
     * The keys with which a copy would take the place of the other platform, or write to what
     * belongs to it.
     */
    private static final Pattern NOT_INHERITED =
            Pattern.compile(
                    "name|machines|witness|on-last-replica-lost|backups|alerts|logs|recovery-site|entry\\.(address|ipv6|move|tls)|applications\\.[^.]+\\.spare");

    private static final Pattern BACKGROUND =
            Pattern.compile(
                    "applications\\.[^.]+\\.(%s)\\."
                            .formatted(String.join("|", StagingReader.BACKGROUND)));

    private static final Pattern PLACEMENT =
            Pattern.compile("(entry|database|valkey|files|applications\\.[^.]+)\\.on");

    /**
     * Returns the root of a file with all that it inherits, and without the key {@code extends}.
     */
    Optional<Node> read(String file, String text) {
        return read(file, text, MAX_BASES);
    }

    private Optional<Node> read(String file, String text, int basesLeft) {
        YamlReader yaml = new YamlReader(file, diagnostics, slips);
        Optional<Node> root = yaml.parse(text);
        Optional<Node> reference = root.flatMap(node -> child(node, KEY));
        if (reference.isEmpty()) {
            return root;
        }
        String name = reference.get() instanceof ScalarNode scalar ? scalar.getValue() : "";
        if (!name.matches(Grammar.BASE.pattern())) {
            yaml.error(
                    reference.get(),
                    "'extends' must name a file in the same directory",
                    "write " + Grammar.BASE.expected());
            return Optional.empty();
        } else if (basesLeft == 0) {
            yaml.error(
                    reference.get(),
                    "the files extend each other, or more than %d files".formatted(MAX_BASES),
                    "remove this key");
            return Optional.empty();
        }
        Optional<String> baseText = bases.apply(name);
        if (baseText.isEmpty()) {
            yaml.error(
                    reference.get(),
                    "cannot read the file " + name,
                    "put it beside this one; it must be in UTF-8, and have at most %d bytes"
                            .formatted(YamlReader.MAX_BYTES));
            return Optional.empty();
        }
        return read(
                        file.substring(0, file.lastIndexOf('/') + 1) + name,
                        baseText.get(),
                        basesLeft - 1)
                .map(base -> extend(yaml, base, root.orElseThrow()));
    }

    private static Node extend(YamlReader yaml, Node base, Node own) {
        requireOwn(yaml, base, own, "name");
        child(base, "backups")
                .ifPresent(other ->
                        child(own, "backups")
                                .ifPresent(backups -> requireOwn(yaml, other, backups, "to")));
        Set<String> taken = new HashSet<>();
        Stream.concat(Stream.of(base), child(base, "recovery-site").stream())
                .flatMap(site -> machines(site).stream())
                .forEach(machine -> taken.add(text(machine.getValueNode())));
        List<NodeTuple> machines = machines(own);
        for (NodeTuple machine : machines) {
            if (taken.contains(text(machine.getValueNode()))) {
                yaml.error(
                        machine.getValueNode(),
                        "this is a machine of the platform that the file extends",
                        "use another machine");
            }
        }
        Optional<Node> only =
                machines.size() == 1
                        ? Optional.of(machines.getFirst().getKeyNode())
                        : Optional.empty();
        Node merged = merge(yaml, inherited(withDatabaseName(base), "", only), own, 0);
        if (!(merged instanceof MappingNode root)) {
            return merged;
        }
        // A base without machines has only what several real platforms share.
        boolean extendsPlatform = child(base, "machines").isPresent() || isStaging(base);
        Node whole =
                extendsPlatform && child(root, StagingReader.KEY).isEmpty()
                        ? withStaging(root)
                        : root;
        return isStaging(whole) && !isStaging(base)
                ? withoutBackground(whole, Optional.of(own), "", inheritedKinds(whole))
                : whole;
    }

    private static boolean isStaging(Node root) {
        return child(root, StagingReader.KEY).orElse(null) instanceof MappingNode;
    }

    private static Node withStaging(MappingNode root) {
        ScalarNode key =
                new ScalarNode(
                        Tag.STR,
                        true,
                        StagingReader.KEY,
                        ScalarStyle.PLAIN,
                        root.getStartMark(),
                        root.getStartMark());
        NodeTuple section = new NodeTuple(key, with(root, List.of()));
        return with(root, Stream.concat(root.getValue().stream(), Stream.of(section)).toList());
    }

    private static List<String> inheritedKinds(Node root) {
        return child(root, StagingReader.KEY)
                .flatMap(section -> child(section, StagingReader.INHERIT))
                .stream()
                .flatMap(kinds ->
                        kinds instanceof SequenceNode list
                                ? list.getValue().stream()
                                : Stream.of(kinds))
                .map(Inheritance::text)
                .toList();
    }

    /**
     * Removes the jobs and the workers that the file does not name, unless it inherits their kind.
     *
     * @param own the file's own part at the same place
     */
    private static Node withoutBackground(
            Node node, Optional<Node> own, String prefix, List<String> kinds) {
        Matcher list = BACKGROUND.matcher(prefix);
        boolean filters = list.matches() && !kinds.contains(list.group(1));
        if (!(node instanceof MappingNode map)
                || !(filters || prefix.matches("|applications\\.([^.]+\\.)?"))) {
            return node;
        }
        List<NodeTuple> kept = new ArrayList<>();
        for (NodeTuple each : map.getValue()) {
            String key = text(each.getKeyNode());
            Optional<Node> named = own.flatMap(part -> child(part, key));
            Node value = withoutBackground(each.getValueNode(), named, prefix + key + ".", kinds);
            boolean emptied =
                    BACKGROUND.matcher(prefix + key + ".").matches()
                            && value instanceof MappingNode left
                            && left.getValue().isEmpty();
            if ((!filters || named.isPresent()) && !emptied) {
                kept.add(new NodeTuple(each.getKeyNode(), value));
            }
        }
        return with(map, kept);
    }

    /**
     * Writes out the default name of a base's database, so that its data fits the other platform.
     */
    private static Node withDatabaseName(Node base) {
        if (!(base instanceof MappingNode root)
                || !(child(root, "name").orElse(null) instanceof ScalarNode name)
                || !(child(root, "database").orElse(null) instanceof MappingNode database)
                || child(database, "name").isPresent()) {
            return base;
        }
        List<NodeTuple> keys = new ArrayList<>(database.getValue());
        keys.add(
                new NodeTuple(
                        scalar("name", name), scalar(name.getValue().replace('-', '_'), name)));
        return with(
                root,
                root.getValue().stream()
                        .map(each ->
                                text(each.getKeyNode()).equals("database")
                                        ? new NodeTuple(each.getKeyNode(), with(database, keys))
                                        : each)
                        .toList());
    }

    private static ScalarNode scalar(String text, ScalarNode position) {
        return new ScalarNode(
                Tag.STR,
                true,
                text,
                position.getScalarStyle(),
                position.getStartMark(),
                position.getEndMark());
    }

    private static void requireOwn(YamlReader yaml, Node base, Node own, String key) {
        Optional<Node> value = child(own, key);
        if (value.isPresent()
                && value.map(Inheritance::text).equals(child(base, key).map(Inheritance::text))) {
            yaml.error(
                    value.get(),
                    "'%s' is that of the platform that the file extends".formatted(key),
                    "choose another");
        }
    }

    /**
     * Returns the part of a base that is inherited.
     *
     * @param only the machine that takes the place of all the base's
     */
    private static Node inherited(Node node, String prefix, Optional<Node> only) {
        if (!(node instanceof MappingNode map)) {
            return node;
        }
        List<NodeTuple> kept = new ArrayList<>();
        for (NodeTuple each : map.getValue()) {
            String path = prefix + text(each.getKeyNode());
            if (only.isPresent() && PLACEMENT.matcher(path).matches()) {
                kept.add(new NodeTuple(each.getKeyNode(), only.get()));
            } else if (!NOT_INHERITED.matcher(path).matches()
                    && !(path.equals(StagingReader.KEY) && !isStaging(map))) {
                // The deepest keys that are examined are those of an application.
                boolean deeper =
                        path.matches("entry|database|valkey|files|applications(\\.[^.]+)?");
                kept.add(
                        deeper
                                ? new NodeTuple(
                                        each.getKeyNode(),
                                        inherited(each.getValueNode(), path + ".", only))
                                : each);
            }
        }
        return with(map, kept);
    }

    /** Merges maps key by key. Any other value replaces the base's, and {@code null} removes it. */
    private static Node merge(YamlReader yaml, Node base, Node own, int depth) {
        if (!(own instanceof MappingNode map) || (depth > 0 && !(base instanceof MappingNode))) {

            return own;
        }
        Map<String, NodeTuple> merged = new LinkedHashMap<>();
        yaml.entries(base, "the file")
                .forEach(
                        (key, entry) -> merged.put(key, new NodeTuple(entry.key(), entry.value())));
        for (YamlReader.Entry entry : yaml.entries(own, "the file").values()) {
            NodeTuple known = merged.get(entry.name());
            if (depth == 0 && entry.name().equals(KEY)) {
                continue;
            }
            if (known == null) {
                merged.put(entry.name(), new NodeTuple(entry.key(), entry.value()));
            } else if (entry.value() instanceof ScalarNode scalar
                    && scalar.isPlain()
                    && scalar.getValue().equals("null")) {
                merged.remove(entry.name());
            } else {
                merged.put(
                        entry.name(),
                        new NodeTuple(
                                entry.key(),
                                merge(yaml, known.getValueNode(), entry.value(), depth + 1)));
            }
        }
        return with(map, List.copyOf(merged.values()));
    }

    private static MappingNode with(MappingNode map, List<NodeTuple> entries) {
        return new MappingNode(
                map.getTag(), true, entries, FlowStyle.BLOCK, map.getStartMark(), map.getEndMark());
    }

    private static List<NodeTuple> machines(Node site) {
        return child(site, "machines").orElse(null) instanceof MappingNode map
                ? map.getValue()
                : List.of();
    }

    private static Optional<Node> child(Node node, String key) {
        return node instanceof MappingNode map
                ? map.getValue().stream()
                        .filter(each -> text(each.getKeyNode()).equals(key))
                        .map(NodeTuple::getValueNode)
                        .findFirst()
                : Optional.empty();
    }

    private static String text(Node node) {
        return node instanceof ScalarNode scalar ? scalar.getValue() : "";
    }

    /** Returns a valid root as YAML that needs no other file. */
    static String print(Node root) {
        DumpSettings settings = DumpSettings.builder().setSplitLines(false).build();
        return new Present(settings)
                .emitToString(new Serialize(settings).serializeOne(unshared(root)).iterator());
    }

    /** Returns a copy in which no node occurs twice, since that would be printed as an alias. */
    private static Node unshared(Node node) {
        return switch (node) {
            case MappingNode map ->
                    new MappingNode(
                            Tag.MAP,
                            map.getValue().stream()
                                    .map(each ->
                                            new NodeTuple(
                                                    unshared(each.getKeyNode()),
                                                    unshared(each.getValueNode())))
                                    .toList(),
                            map.getFlowStyle());
            case SequenceNode list ->
                    new SequenceNode(
                            Tag.SEQ,
                            list.getValue().stream().map(Inheritance::unshared).toList(),
                            list.getFlowStyle());
            case ScalarNode scalar ->
                    new ScalarNode(scalar.getTag(), scalar.getValue(), scalar.getScalarStyle());
            default -> node;
        };
    }
}
