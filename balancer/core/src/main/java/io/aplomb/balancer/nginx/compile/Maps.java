package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translator of {@code map} and {@code geo} to rules that assign the first matching value to a
 * variable.
 */
final class Maps {

    private static final Pattern NETWORK = Pattern.compile("[0-9a-fA-F.:]+(?:/([0-9]{1,3}))?");
    private static final int ADDRESS_BITS = 128;

    /** The address that {@code geo} looks up for text that is not an address. */
    private static final String NO_ADDRESS = "255.255.255.255";

    private final SectionDraft rules;
    private final List<String> phase;
    private final NginxDiagnostics findings;

    /**
     * Creates a translator.
     *
     * @param phase the tokens that start each rule
     */
    Maps(SectionDraft rules, List<String> phase, NginxDiagnostics findings) {
        this.rules = rules;
        this.phase = phase;
        this.findings = findings;
    }

    /** Returns the blocks by the name of the variable that they define. */
    static Map<String, Directive> of(Level level) {
        Map<String, Directive> all = new HashMap<>();
        for (Directive each : level.own()) {
            if (each.is("map") || each.is("geo")) {
                all.put(each.arguments().getLast().text().replace("$", ""), each);
            }
        }
        return all;
    }

    /** Returns the lines that have a value. The others are parameters such as {@code hostnames}. */
    static List<Directive> entries(Directive block) {
        return block.inside().stream().filter(each -> !each.arguments().isEmpty()).toList();
    }

    /**
     * Writes the rules of one block.
     *
     * @param target the HAProxy variable that holds the result
     * @param late the variables assigned by {@code set}, which have no value yet when these rules
     *     run
     */
    void write(Directive block, String target, Interpolator text, Set<String> late)
            throws InvalidLineException {
        ConfigToken source = block.at(0);
        rejectLateVariables(source, text, late);
        for (Directive entry : entries(block)) {
            rejectLateVariables(entry.at(0), text, late);
        }
        boolean ofClient = block.arguments().size() == 1;
        set(
                RuleCondition.ALWAYS,
                source,
                target + ".from",
                ofClient ? "%[src]" : text.format(source));
        String from = "var(" + target + ".from)";
        if (block.is("geo") && !ofClient) {
            RuleCondition noAddress =
                    RuleCondition.ALWAYS.andNot(from, "-m", "ip", "0.0.0.0/0", "::/0");
            set(noAddress, source, target + ".from", NO_ADDRESS);
        }
        RuleCondition open = RuleCondition.ALWAYS.andNot("var(" + target + ")", "-m", "found");
        List<Key> keys = block.is("geo") ? networks(block, from) : keys(block, from);
        keys.sort(Comparator.comparing(Key::rank).thenComparingInt(key -> -key.length()));
        for (Key key : keys) {
            String format = text.with(key.captures()).format(key.value());
            // nginx does not try regular expressions on an empty string.
            RuleCondition due =
                    key.rank() == HostName.Rank.EXPRESSION
                            ? open.andNot(from, "-m", "len", "0")
                            : open;
            set(due.and(key.match().toArray(String[]::new)), key.value(), target, format);
        }
        for (Directive entry : entries(block)) {
            if (entry.is("default")) {
                set(open, entry.at(0), target, text.format(entry.at(0)));
            }
        }
    }

    private void rejectLateVariables(ConfigToken token, Interpolator text, Set<String> late)
            throws InvalidLineException {
        for (Matcher used = Interpolator.variablesIn(token.text()); used.find(); ) {
            if (late.contains(Interpolator.name(used))
                    && text.variables().map(Interpolator.name(used)).isEmpty()) {
                throw findings.refuse(
                        token,
                        "a map is evaluated before any 'set'",
                        "map what the variable is set from, or use 'if'");
            }
        }
    }

    /** A map key. Keys have the same precedence as server names. */
    private record Key(
            HostName.Rank rank,
            int length,
            List<String> match,
            Map<String, String> captures,
            ConfigToken value) {}

    private static List<Key> keys(Directive block, String from) {
        boolean hosts = block.inside().stream().anyMatch(each -> each.is("hostnames"));
        List<Key> keys = new ArrayList<>();
        for (Directive entry : entries(block)) {
            String key = entry.name().text();
            if (entry.is("default")) {
                continue;
            }
            if (key.startsWith("~")) {
                boolean ignoreCase = key.startsWith("~*");
                String expression = key.substring(ignoreCase ? 2 : 1);
                List<String> match =
                        List.of(RuleCondition.expression(from, expression, ignoreCase));
                keys.add(
                        new Key(
                                HostName.Rank.EXPRESSION,
                                0,
                                match,
                                RegexCaptures.of(from, expression, ignoreCase),
                                entry.at(0)));
            } else if (hosts && !key.isEmpty()) {
                for (HostName name : HostName.of(entry.name())) {
                    List<String> match = new ArrayList<>(List.of(from + ",lower"));
                    match.addAll(name.match());
                    keys.add(new Key(name.rank(), name.length(), match, Map.of(), entry.at(0)));
                }
            } else {
                List<String> match =
                        key.isEmpty()
                                ? List.of(from, "-m", "len", "0")
                                : List.of(from, "-m", "str", "-i", "--", unescaped(key));
                keys.add(new Key(HostName.Rank.EXACT, 0, match, Map.of(), entry.at(0)));
            }
        }
        return keys;
    }

    /** Returns the keys of a {@code geo} block, where the longest prefix wins. */
    private List<Key> networks(Directive block, String from) throws InvalidLineException {
        List<Key> keys = new ArrayList<>();
        for (Directive entry : block.inside()) {
            Matcher network = NETWORK.matcher(entry.name().text());
            if (network.matches() && entry.arguments().size() == 1) {
                int bits =
                        network.group(1) == null
                                ? ADDRESS_BITS
                                : Integer.parseInt(network.group(1));
                List<String> match = List.of(AccessRules.isIn(from, entry.name()));
                keys.add(new Key(HostName.Rank.EXACT, bits, match, Map.of(), entry.at(0)));
            } else if (!entry.is("default")) {
                throw findings.refuse(
                        entry.name(),
                        "only networks and 'default' are available here",
                        "write for example: 10.0.0.0/8 1;");
            }
        }
        return keys;
    }

    /** Removes the backslash that escapes a key that would otherwise be a parameter. */
    private static String unescaped(String key) {
        return key.startsWith("\\") ? key.substring(1) : key;
    }

    private void set(RuleCondition guard, ConfigToken at, String target, String format) {
        List<String> tokens = new ArrayList<>(phase);
        tokens.addAll(List.of("set-var-fmt(" + target + ")", format));
        rules.add(guard, at, tokens.toArray(String[]::new));
    }
}
