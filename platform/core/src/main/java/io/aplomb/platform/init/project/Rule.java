package io.aplomb.platform.init.project;

import io.aplomb.base.BundledText;
import io.aplomb.base.Check;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.yaml.YamlReader;
import io.aplomb.platform.init.Inferred;
import io.aplomb.platform.init.Section;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * A rule of a framework's data file, whose top is a rule too. CONTRIBUTING.md describes the keys.
 * Not thread-safe.
 */
record Rule(YamlReader yaml, Map<String, YamlReader.Entry> keys) {
    private static final List<String> KEYS =
            List.of(
                    "name",
                    "if",
                    "unless",
                    "let",
                    "use",
                    "refuse",
                    "note",
                    "database",
                    "valkey",
                    "sqlite",
                    "application",
                    "files",
                    "rules");

    /** Reads a data file. An error in it is a bug. */
    static Rule read(String name) {
        Diagnostics errors = new Diagnostics();
        YamlReader yaml = new YamlReader(name, errors);
        Optional<Rule> rule =
                yaml.parse(BundledText.of(Rule.class, name + ".yaml")).map(root -> of(yaml, root));
        rule.ifPresent(Rule::check);
        Check.argument(!errors.hasErrors(), errors.render());
        return rule.orElseThrow();
    }

    private static Rule of(YamlReader yaml, Node node) {
        return new Rule(yaml, yaml.fields(node, "a rule", KEYS));
    }

    private void check() {
        rules().forEach(Rule::check);
    }

    String name() {
        return text("name").orElse("");
    }

    /**
     * Tests the conditions, and keeps what they have found.
     *
     * @param outer the source if no condition is about a file
     * @return the source of what the rule infers, if it applies
     */
    Optional<SourcePosition> source(Facts facts, SourcePosition outer) {
        List<Facts.Match> matches = new ArrayList<>();
        for (Map.Entry<String, String> condition : pairs("if").entrySet()) {
            Optional<Facts.Match> match = facts.find(condition.getKey(), condition.getValue());
            if (match.isEmpty()) {
                return Optional.empty();
            }
            matches.add(match.get());
        }
        if (pairs("unless").entrySet().stream()
                .anyMatch(each -> facts.find(each.getKey(), each.getValue()).isPresent())) {
            return Optional.empty();
        }
        matches.forEach(match -> match.groups().forEach(facts::define));
        return Optional.of(
                matches.stream()
                        .flatMap(match -> match.position().stream())
                        .findFirst()
                        .orElse(outer));
    }

    /** Does what the rule says, and then what the rules in it say. */
    void apply(Facts facts, SourcePosition source, Inferred inferred, Diagnostics errors) {
        UnaryOperator<String> fill = text -> facts.filled(text, source, inferred);
        pairs("let").forEach((name, value) -> facts.define(name, fill.apply(value)));
        text("refuse").ifPresent(text -> errors.error(source, 0, fill.apply(text)));
        text("note").ifPresent(text -> inferred.note(source, fill.apply(text)));
        text("database")
                .ifPresent(engine -> {
                    inferred.database(engine, source);
                    facts.define("engine", engine);
                });
        text("valkey").ifPresent(_ -> inferred.valkey(source));
        text("sqlite").ifPresent(_ -> inferred.sqlite(source));
        node("application").ifPresent(node -> merge(node, inferred.application(), source, fill));
        pairs("files")
                .forEach((path, text) ->
                        inferred.newFiles().putIfAbsent(fill.apply(path), fill.apply(text)));
        for (Rule rule : rules()) {
            rule.source(facts, source)
                    .ifPresent(inner -> rule.apply(facts, inner, inferred, errors));
        }
    }

    private List<Rule> rules() {
        List<Rule> rules = new ArrayList<>();
        text("use").ifPresent(name -> rules.add(read(name)));
        node("rules").ifPresent(list -> yaml.list(list).forEach(item -> rules.add(of(yaml, item))));
        return rules;
    }

    private void merge(
            Node map, Section section, SourcePosition source, UnaryOperator<String> fill) {
        yaml.entries(map, "a section")
                .forEach((written, entry) -> {
                    String key = fill.apply(written);
                    switch (entry.value()) {
                        case MappingNode inner -> merge(inner, section.section(key), source, fill);
                        case SequenceNode list ->
                                yaml.texts(list, key)
                                        .forEach(
                                                item -> section.add(key, fill.apply(item), source));
                        case Node scalar -> {
                            if (!section.has(key)) {
                                section.put(key, fill.apply(yaml.text(scalar, key)), source);
                            }
                        }
                    }
                });
    }

    private Optional<Node> node(String key) {
        return Optional.ofNullable(keys.get(key)).map(YamlReader.Entry::value);
    }

    private Optional<String> text(String key) {
        return node(key).map(node -> yaml.text(node, key));
    }

    private Map<String, String> pairs(String key) {
        Map<String, String> pairs = new LinkedHashMap<>();
        node(key)
                .ifPresent(map ->
                        yaml.entries(map, key)
                                .forEach((name, entry) ->
                                        pairs.put(name, yaml.text(entry.value(), name))));
        return pairs;
    }
}
