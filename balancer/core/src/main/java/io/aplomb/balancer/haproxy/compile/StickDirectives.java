package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.EvaluationStage;
import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.acl.Condition;
import io.aplomb.balancer.expr.facts.TableDataType;
import io.aplomb.balancer.haproxy.value.TimeValue;
import io.aplomb.balancer.model.StickRule;
import io.aplomb.balancer.model.StickTableSpec;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Handlers for {@code stick-table} and {@code stick ...} (manual 4.2). */
final class StickDirectives {

    private static final int DEFAULT_LENGTH = 32;
    private static final int MAX_KEY_LENGTH = 65_535;
    private static final int MAX_ELEMENTS = 100;

    private final LoadContext load;

    StickDirectives(LoadContext load) {
        this.load = load;
    }

    void register(Registry<ProxyDraft> registry) {
        registry.on("stick-table", this::table);
        registry.on(
                "stick on",
                (line, proxy) ->
                        stick(line, proxy, StickRule.Kind.MATCH, StickRule.Kind.STORE_REQUEST));
        registry.on("stick match", (line, proxy) -> stick(line, proxy, StickRule.Kind.MATCH));
        registry.on(
                "stick store-request",
                (line, proxy) -> stick(line, proxy, StickRule.Kind.STORE_REQUEST));
        registry.on(
                "stick store-response",
                (line, proxy) -> stick(line, proxy, StickRule.Kind.STORE_RESPONSE));
    }

    private void stick(Line line, ProxyDraft proxy, StickRule.Kind... kinds)
            throws InvalidLineException {
        EvaluationStage point =
                kinds[0] == StickRule.Kind.STORE_RESPONSE
                        ? EvaluationStage.RESPONSE
                        : EvaluationStage.REQUEST;
        SampleExpression key = load.expressions().expression(line, point);
        String table = proxy.name();
        if (line.takeIf("table")) {
            ConfigToken name = line.take("the name of a table");
            load.expressions().usesTable(name);
            table = name.text();
        } else {
            load.expressions().usesOwnTable(proxy, line.keyword());
        }
        Condition condition = load.expressions().optionalCondition(line, proxy, point);
        for (StickRule.Kind kind : kinds) {
            proxy.backend.stickRules.add(new StickRule(kind, key, table, condition));
        }
    }

    private void table(Line line, ProxyDraft proxy) throws InvalidLineException {
        if (proxy.stickTable != null) {
            throw line.error(
                    line.keyword(),
                    "'%s' has a stick-table already".formatted(proxy.section.label()),
                    "put the second one into a backend of its own");
        }
        Spec spec = new Spec();
        spec.read(line, this);
        ConfigToken peers = spec.peers;
        if (peers != null && !load.shared().peers.containsKey(peers.text())) {
            throw line.unknown(peers, "peers section", load.shared().peers.keySet());
        }
        proxy.stickTable = spec.build(line, proxy.name(), peers == null ? null : peers.text());
        if (spec.expireMs == 0) {
            line.advice(
                    line.keyword(),
                    "entries of this stick-table never expire: it fills up and then drops its"
                            + " oldest ones",
                    "add for example: expire 30m");
        }
    }

    /** Parses {@code table NAME type ...} in a {@code peers} section. */
    StickTableSpec peersTable(Line line, String name, String section) throws InvalidLineException {
        Spec spec = new Spec();
        spec.read(line, this);
        return spec.build(line, name, section);
    }

    private static final class Spec {
        private StickTableSpec.@Nullable KeyType type;
        private int keyLength;
        private int size;
        private long expireMs;
        private boolean noPurge;
        private boolean serversByAddress;
        private @Nullable ConfigToken peers;
        private final List<StickTableSpec.Store> stores = new ArrayList<>();

        void read(Line line, StickDirectives owner) throws InvalidLineException {
            while (line.hasNext()) {
                ConfigToken token = line.take("a parameter");
                switch (token.text()) {
                    case "type" -> type(line);
                    case "size" -> size = line.size("a number of entries", Integer.MAX_VALUE);
                    case "expire" -> expireMs = line.timeMs("a time");
                    case "nopurge" -> noPurge = true;
                    case "peers" -> peers = line.take("the name of a 'peers' section");
                    case "store" -> owner.stores(line, stores);
                    case "srvkey" ->
                            serversByAddress =
                                    line.oneOf("server key", List.of("name", "addr"))
                                            .equals("addr");
                    case "write-to" -> {
                        line.take("a table");
                        line.notice(token, "'write-to' has no effect");
                    }
                    default ->
                            throw line.unknown(
                                    token,
                                    "stick-table parameter",
                                    List.of(
                                            "type", "size", "expire", "nopurge", "peers", "store",
                                            "srvkey"));
                }
            }
        }

        private void type(Line line) throws InvalidLineException {
            String name =
                    line.oneOf("key type", List.of("ip", "ipv6", "integer", "string", "binary"));
            StickTableSpec.KeyType chosen =
                    StickTableSpec.KeyType.valueOf(name.toUpperCase(Locale.ROOT));
            type = chosen;
            keyLength =
                    switch (chosen) {
                        case IP, INTEGER -> 4;
                        case IPV6 -> 16;
                        case STRING, BINARY ->
                                line.takeIf("len")
                                        ? line.integer("a length", 1, MAX_KEY_LENGTH)
                                        : defaultLength(chosen);
                    };
        }

        /**
         * Returns the default key length. For a string, HAProxy's default includes the terminating
         * NUL.
         */
        private static int defaultLength(StickTableSpec.KeyType type) {
            return type == StickTableSpec.KeyType.STRING ? DEFAULT_LENGTH - 1 : DEFAULT_LENGTH;
        }

        StickTableSpec build(Line line, String name, @Nullable String sharedBy)
                throws InvalidLineException {
            StickTableSpec.KeyType chosen = type;
            if (chosen == null) {
                throw line.error(
                        line.keyword(), "the table has no key type", "add for example: type ip");
            }
            if (size == 0) {
                throw line.error(
                        line.keyword(), "the table has no size", "add for example: size 100k");
            }
            return new StickTableSpec(
                    name,
                    chosen,
                    keyLength,
                    size,
                    expireMs,
                    noPurge,
                    sharedBy,
                    stores,
                    serversByAddress);
        }
    }

    /** Parses a list such as {@code store gpc0,http_req_rate(10s),gpc(5)}. */
    private void stores(Line line, List<StickTableSpec.Store> stores) throws InvalidLineException {
        ConfigToken token = line.take("what to store");
        for (String item : splitOutsideParentheses(token.text())) {
            int open = item.indexOf('(');
            String name = open < 0 ? item : item.substring(0, open);
            // Older versions call it server_name.
            TableDataType type = TableDataType.of(name.equals("server_name") ? "server_key" : name);
            if (type == null || (open >= 0 && !item.endsWith(")"))) {
                throw line.unknown(
                        token,
                        "data type",
                        Arrays.stream(TableDataType.values()).map(TableDataType::keyword).toList());
            }
            String arguments = open < 0 ? "" : item.substring(open + 1, item.length() - 1);
            stores.add(store(line, token, type, arguments));
        }
    }

    private static StickTableSpec.Store store(
            Line line, ConfigToken token, TableDataType type, String arguments)
            throws InvalidLineException {
        String[] parts = arguments.isEmpty() ? new String[0] : arguments.split(",", -1);
        int expected = (type.isArray() ? 1 : 0) + (type.isRate() ? 1 : 0);
        if (parts.length != expected) {
            throw line.error(
                    token,
                    "'%s' takes %d arguments".formatted(type.keyword(), expected),
                    type.isRate()
                            ? "write the period: %s(10s)".formatted(type.keyword())
                            : "write for example: " + type.keyword());
        }
        int elements = 1;
        if (type.isArray()) {
            elements = BoundedIntegers.integer(parts[0], 1, MAX_ELEMENTS);
            if (elements == BoundedIntegers.NONE) {
                throw line.error(token, "'%s' is not a number up to 100".formatted(parts[0]));
            }
        }
        long periodMs =
                type.isRate() ? line.value(token, _ -> TimeValue.parseMs(parts[expected - 1])) : 0;
        return new StickTableSpec.Store(type.keyword(), periodMs, elements);
    }

    private static List<String> splitOutsideParentheses(String text) {
        List<String> items = new ArrayList<>();
        int depth = 0;
        int start = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            depth += c == '(' ? 1 : c == ')' ? -1 : 0;
            if (c == ',' && depth == 0) {
                items.add(text.substring(start, i));
                start = i + 1;
            }
        }
        if (start < text.length()) {
            items.add(text.substring(start));
        }
        return items;
    }
}
