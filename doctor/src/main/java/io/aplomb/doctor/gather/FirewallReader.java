package io.aplomb.doctor.gather;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.aplomb.base.net.IpAddress;
import io.aplomb.doctor.facts.Firewall.Chain;
import io.aplomb.doctor.facts.Firewall.Condition;
import io.aplomb.doctor.facts.Firewall.Range;
import io.aplomb.doctor.facts.Firewall.Rule;
import io.aplomb.doctor.facts.Firewall.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Parser for the output of {@code nft -j list ruleset} (libnftables-json(5)). Unsupported
 * expressions become unknown conditions.
 */
final class FirewallReader {
    /** The families that see IPv4 packets; IPv6-only chains are irrelevant. */
    private static final Set<String> FAMILIES = Set.of("ip", "inet");

    /** The tables in which the daemon keeps Gluster from a machine that is lost or is starting. */
    private static final Set<String> TEMPORARY_TABLES = Set.of("aplomb-volumes", "aplomb-glusterd");

    private static final int HIGHEST_PORT = 65_535;
    private static final Map<String, Verdict> VERDICTS =
            Map.of(
                    "accept", Verdict.ACCEPT,
                    "drop", Verdict.DROP,
                    "reject", Verdict.DROP,
                    "return", Verdict.RETURN,
                    "jump", Verdict.JUMP,
                    "goto", Verdict.GOTO);

    /** nft prints these protocols as numbers if /etc/protocols is missing. */
    private static final Map<String, String> NUMBERS =
            Map.of("6", "tcp", "17", "udp", "112", "vrrp");

    private final Map<String, List<Rule>> rules = new LinkedHashMap<>();
    private final Map<String, JsonElement> sets = new LinkedHashMap<>();

    /** Whether a rule of nftables changes the destination of packets. */
    private final boolean redirects;

    private FirewallReader(String text) {
        redirects = text.contains("\"dnat\":") || text.contains("\"redirect\":");
    }

    /** Returns all chains; empty if the text is not a ruleset. */
    static List<Chain> read(String text) {
        try {
            return new FirewallReader(text).chains(JsonParser.parseString(text).getAsJsonObject());
        } catch (JsonParseException | IllegalStateException unreadable) {
            return List.of();
        }
    }

    private List<Chain> chains(JsonObject all) {
        List<JsonObject> definitions = new ArrayList<>();
        JsonArray parts = all.getAsJsonArray("nftables");
        for (JsonElement part : parts) {
            JsonObject set = part.getAsJsonObject().getAsJsonObject("set");
            if (set != null && set.has("elem")) {
                sets.put(qualifiedName(set, "name"), set.get("elem"));
            }
        }
        for (JsonElement part : parts) {
            JsonObject chain = part.getAsJsonObject().getAsJsonObject("chain");
            if (chain != null) {
                definitions.add(chain);
                rules.put(qualifiedName(chain, "name"), new ArrayList<>());
            }
            JsonObject rule = part.getAsJsonObject().getAsJsonObject("rule");
            if (rule != null) {
                List<Rule> list = rules.get(qualifiedName(rule, "chain"));
                if (list != null) {
                    list.addAll(rules(rule));
                }
            }
        }
        return definitions.stream()
                .filter(chain -> !TEMPORARY_TABLES.contains(text(chain, "table")))
                .map(this::chain)
                .toList();
    }

    private Chain chain(JsonObject definition) {
        return new Chain(
                text(definition, "family") + " " + text(definition, "table"),
                text(definition, "name"),
                text(definition, "hook").equals("input")
                        && FAMILIES.contains(text(definition, "family")),
                text(definition, "policy").equals("drop") ? Verdict.DROP : Verdict.ACCEPT,
                rules.getOrDefault(qualifiedName(definition, "name"), List.of()));
    }

    private static String qualifiedName(JsonObject part, String name) {
        return text(part, "family") + " " + text(part, "table") + " " + text(part, name);
    }

    private static String text(JsonObject object, String member) {
        JsonElement value = object.get(member);
        return value != null && value.isJsonPrimitive() ? value.getAsString() : "";
    }

    /** Converts a rule. A verdict map yields one rule per entry. */
    private List<Rule> rules(JsonObject rule) {
        String table = text(rule, "family") + " " + text(rule, "table");
        List<Condition> conditions = new ArrayList<>();
        for (JsonElement each : rule.getAsJsonArray("expr")) {
            String name = each.getAsJsonObject().keySet().iterator().next();
            JsonElement body = each.getAsJsonObject().get(name);
            Verdict verdict = VERDICTS.get(name);
            if (verdict != null) {
                String target = body.isJsonObject() ? text(body.getAsJsonObject(), "target") : "";
                return List.of(newRule(rule, conditions, verdict, target));
            }
            switch (name) {
                case "match" -> conditions.add(match(body.getAsJsonObject(), table));
                case "xt" -> conditions.add(extension(rule, body, conditions.isEmpty()));
                case "vmap" -> {
                    return map(rule, body.getAsJsonObject(), conditions);
                }
                case "counter", "log", "comment", "mangle", "notrack" -> {
                    // These statements impose no condition.
                }
                default -> conditions.add(new Condition.Other());
            }
        }
        return List.of(newRule(rule, conditions, Verdict.CONTINUE, ""));
    }

    /** nft omits the arguments of an iptables extension. Those of ufw's first rules are known. */
    private static Condition extension(JsonObject rule, JsonElement body, boolean first) {
        return first
                        && text(rule, "chain").equals("ufw-before-input")
                        && body.isJsonObject()
                        && text(body.getAsJsonObject(), "name").equals("conntrack")
                ? new Condition.State(List.of("related", "established", "invalid"), false)
                : new Condition.Other();
    }

    private static Rule newRule(
            JsonObject rule, List<Condition> conditions, Verdict verdict, String target) {
        JsonElement handle = rule.get("handle");
        return new Rule(
                conditions,
                verdict,
                target,
                handle == null ? 0 : handle.getAsLong(),
                text(rule, "comment"));
    }

    private List<Rule> map(JsonObject rule, JsonObject map, List<Condition> conditions) {
        String table = text(rule, "family") + " " + text(rule, "table");
        List<Rule> all = new ArrayList<>();
        JsonElement data = map.get("data");
        JsonElement entries = data.isJsonObject() ? data.getAsJsonObject().get("set") : null;
        if (entries == null || !entries.isJsonArray()) {
            return all;
        }
        for (JsonElement entry : entries.getAsJsonArray()) {
            JsonElement key = entry.getAsJsonArray().get(0);
            JsonObject statement = entry.getAsJsonArray().get(1).getAsJsonObject();
            String name = statement.keySet().iterator().next();
            List<Condition> own = new ArrayList<>(conditions);
            own.add(condition(map.get("key"), key, false, table));
            JsonElement body = statement.get(name);
            all.add(
                    newRule(
                            rule,
                            own,
                            VERDICTS.getOrDefault(name, Verdict.CONTINUE),
                            body.isJsonObject() ? text(body.getAsJsonObject(), "target") : ""));
        }
        return all;
    }

    private Condition match(JsonObject match, String table) {
        String operator = text(match, "op");
        return switch (operator) {
            case "==", "in", "!=" ->
                    condition(match.get("left"), match.get("right"), operator.equals("!="), table);
            default -> new Condition.Other();
        };
    }

    private Condition condition(
            JsonElement left, JsonElement right, boolean negated, String table) {
        String attribute = testedAttribute(left);
        Optional<List<JsonElement>> values = values(right, table);
        if (values.isEmpty()) {
            return new Condition.Other();
        }
        List<String> names = values.get().stream().map(FirewallReader::name).toList();
        return switch (attribute) {
            case "protocol" -> new Condition.Protocol(names, negated);
            case "th", "tcp", "udp", "sctp" -> {
                List<Range> ranges = new ArrayList<>();
                values.get().forEach(value -> range(value).ifPresent(ranges::add));
                yield ranges.size() == names.size()
                        ? new Condition.Port(
                                attribute.equals("th") ? "" : attribute, ranges, negated)
                        : new Condition.Other();
            }
            case "source" ->
                    !negated
                                    && !names.isEmpty()
                                    && names.stream()
                                            .allMatch(name -> IpAddress.parse(name) != null)
                            ? new Condition.Source(names)
                            : new Condition.Other();
            case "state" -> new Condition.State(names, negated);
            case "status" ->
                    !redirects && table.endsWith(" firewalld") && names.equals(List.of("dnat"))
                            ? new Condition.State(names, negated)
                            : new Condition.Other();
            case "icmp", "icmpv6" -> new Condition.Protocol(List.of(attribute), false);
            case "interface" -> new Condition.Interface(names, negated);
            default -> new Condition.Other();
        };
    }

    /** Returns the packet attribute that an expression tests; empty if it is not supported. */
    private static String testedAttribute(@Nullable JsonElement left) {
        if (left == null || !left.isJsonObject()) {
            return "";
        }
        JsonObject object = left.getAsJsonObject();
        JsonObject meta = object.getAsJsonObject("meta");
        if (meta != null) {
            return switch (text(meta, "key")) {
                case "l4proto" -> "protocol";
                case "iifname", "iif" -> "interface";
                default -> "";
            };
        }
        JsonObject state = object.getAsJsonObject("ct");
        if (state != null) {
            String key = text(state, "key");
            return key.equals("state") || key.equals("status") ? key : "";
        }
        JsonObject payload = object.getAsJsonObject("payload");
        if (payload == null) {
            return "";
        }
        String protocol = text(payload, "protocol");
        return switch (text(payload, "field")) {
            case "protocol", "nexthdr" -> "protocol";
            case "dport" -> protocol;
            case "saddr" -> "source";
            case "type" -> protocol.startsWith("icmp") ? protocol : "";
            default -> "";
        };
    }

    /** Returns the elements of a value, list or named set; empty if there is no operand. */
    private Optional<List<JsonElement>> values(@Nullable JsonElement right, String table) {
        if (right == null) {
            return Optional.empty();
        }
        if (right.isJsonArray()) {
            return Optional.of(right.getAsJsonArray().asList());
        }
        if (right.isJsonObject() && right.getAsJsonObject().has("set")) {
            return values(right.getAsJsonObject().get("set"), table);
        }
        if (right.isJsonPrimitive() && right.getAsString().startsWith("@")) {
            JsonElement set = sets.get(table + " " + right.getAsString().substring(1));
            return set == null ? Optional.of(List.of()) : values(set, table);
        }
        return Optional.of(List.of(right));
    }

    private static String name(JsonElement value) {
        String name = value.isJsonPrimitive() ? value.getAsString() : value.toString();
        return NUMBERS.getOrDefault(name, name);
    }

    private static Optional<Range> range(JsonElement value) {
        if (value.isJsonObject() && value.getAsJsonObject().has("range")) {
            JsonArray ends = value.getAsJsonObject().getAsJsonArray("range");
            return Optional.of(new Range(ends.get(0).getAsInt(), ends.get(1).getAsInt()));
        }
        boolean number = value.isJsonPrimitive() && value.getAsString().matches("\\d{1,5}");
        return number && value.getAsInt() <= HIGHEST_PORT
                ? Optional.of(new Range(value.getAsInt(), value.getAsInt()))
                : Optional.empty();
    }
}
