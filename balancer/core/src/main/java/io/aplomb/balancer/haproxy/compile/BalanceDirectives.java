package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.EvaluationStage;
import io.aplomb.balancer.model.Balance;
import io.aplomb.balancer.model.HashType;
import io.aplomb.base.Check;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import io.aplomb.http.FieldName;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Handlers for {@code balance}, {@code hash-type} and {@code hash-balance-factor} (manual 4.2). */
final class BalanceDirectives {

    private static final List<String> ALGORITHMS =
            List.of(
                    "roundrobin",
                    "static-rr",
                    "smooth-rr",
                    "leastconn",
                    "least-time",
                    "load-header",
                    "first",
                    "source",
                    "ip-hash",
                    "uri",
                    "url_param",
                    "hdr",
                    "random",
                    "rdp-cookie",
                    "hash",
                    "destination",
                    "lblc",
                    "lblcr",
                    "sed",
                    "nq");

    private static final int MAX_DRAWS = 1_000;
    private static final int MAX_LENGTH = 1_000_000;
    private static final int DEFAULT_DRAWS = 2;

    private final LoadContext load;

    BalanceDirectives(LoadContext load) {
        this.load = load;
    }

    static Set<String> algorithms() {
        return Set.copyOf(ALGORITHMS);
    }

    void register(Registry<ProxyDraft> registry) {
        registry.on(
                "balance",
                (line, proxy) -> {
                    proxy.backend.balance = balance(line);
                    proxy.backend.explicitBalance = true;
                    line.ignoreRest();
                });
        registry.on("hash-type", BalanceDirectives::hashType);
        registry.on("hash-balance-factor", BalanceDirectives::balanceFactor);
    }

    private Balance balance(Line line) throws InvalidLineException {
        if (!line.hasNext()) {
            return new Balance.RoundRobin();
        }
        ConfigToken token = line.take("an algorithm such as roundrobin");
        String text = token.text();
        int open = text.indexOf('(');
        if (open > 0 && !text.endsWith(")")) {
            throw line.error(token, "missing ')' in '%s'".formatted(text));
        }
        String name = open > 0 ? text.substring(0, open) : text;
        String argument = open > 0 ? text.substring(open + 1, text.length() - 1) : "";
        return switch (name) {
            case "roundrobin" -> new Balance.RoundRobin();
            case "smooth-rr" -> new Balance.SmoothRoundRobin();
            case "static-rr" -> new Balance.StaticRoundRobin();
            case "leastconn" -> new Balance.LeastConnections();
            case "least-time" -> new Balance.LeastTime();
            case "load-header" -> loadHeader(line, token, argument);
            case "first" -> new Balance.First();
            case "source" -> new Balance.Source();
            case "ip-hash" -> new Balance.AddressHash();
            case "uri" -> uri(line);
            case "url_param" -> urlParameter(line);
            case "hdr" -> header(line, token, argument);
            case "random" -> new Balance.Random(draws(line, token, argument));
            case "rdp-cookie" -> new Balance.RdpCookie(argument.isEmpty() ? "mstshash" : argument);
            case "hash" ->
                    new Balance.Hash(load.expressions().expression(line, EvaluationStage.REQUEST));
            case "destination", "dh" -> new Balance.Destination();
            case "lblc" -> new Balance.Lblc();
            case "lblcr" -> new Balance.Lblcr();
            case "sed" -> new Balance.ShortestExpectedDelay();
            case "nq" -> new Balance.NeverQueue();
            default -> throw line.unknown(token, "balance algorithm", ALGORITHMS);
        };
    }

    private static Balance loadHeader(Line line, ConfigToken token, String name)
            throws InvalidLineException {
        if (name.isEmpty() || !FieldName.isValid(name)) {
            throw line.error(
                    token,
                    "'load-header' needs a header name",
                    "write: balance load-header(X-Load)");
        }
        return new Balance.LoadHeader(name);
    }

    private static Balance uri(Line line) throws InvalidLineException {
        boolean whole = false;
        boolean pathOnly = false;
        int length = 0;
        int depth = 0;
        while (line.hasNext()) {
            ConfigToken token = line.take("a parameter");
            switch (token.text()) {
                case "whole" -> whole = true;
                case "path-only" -> pathOnly = true;
                case "len" -> length = line.integer("a length", 1, MAX_LENGTH);
                case "depth" -> depth = line.integer("a depth", 1, MAX_LENGTH);
                default ->
                        throw line.unknown(
                                token, "parameter", List.of("whole", "path-only", "len", "depth"));
            }
        }
        return new Balance.Uri(whole, pathOnly, length, depth);
    }

    private static Balance urlParameter(Line line) throws InvalidLineException {
        String name = line.text("a parameter name");
        boolean checkPost = line.takeIf("check_post");
        if (checkPost && line.hasNext()) {
            // The former max_wait argument, ignored by HAProxy since 1.5.
            line.integer("a number", 0, Integer.MAX_VALUE);
        }
        return new Balance.UrlParameter(name, checkPost);
    }

    private static Balance header(Line line, ConfigToken token, String name)
            throws InvalidLineException {
        if (name.isEmpty()) {
            throw line.error(token, "'hdr' needs a header name", "write: balance hdr(User-Agent)");
        }
        return new Balance.Header(name, line.takeIf("use_domain_only"));
    }

    private static int draws(Line line, ConfigToken token, String argument)
            throws InvalidLineException {
        if (argument.isEmpty()) {
            return DEFAULT_DRAWS;
        }
        int draws = BoundedIntegers.integer(argument, 1, MAX_DRAWS);
        if (draws == BoundedIntegers.NONE) {
            throw line.error(token, "'%s' is not a number of draws".formatted(argument));
        }
        return draws;
    }

    private static final Map<String, HashType.Method> METHODS =
            Map.of(
                    "map-based", HashType.Method.MAP_BASED,
                    "consistent", HashType.Method.CONSISTENT,
                    "memcached", HashType.Method.MEMCACHED,
                    "ketama", HashType.Method.KETAMA);

    private static void hashType(Line line, ProxyDraft proxy) throws InvalidLineException {
        String method = line.oneOf("hash method", METHODS.keySet());
        HashType.Function function = HashType.Function.SDBM;
        // Without an explicit function, keep the behaviour from before the function was
        // configurable.
        boolean avalanche = method.equals("consistent") && !line.hasNext();
        if (line.hasNext() && !line.peek().equals("avalanche")) {
            String name =
                    line.oneOf("hash function", List.of("sdbm", "djb2", "wt6", "crc32", "none"));
            function = HashType.Function.valueOf(name.toUpperCase(Locale.ROOT));
        }
        if (line.takeIf("avalanche")) {
            avalanche = true;
        }
        line.end();
        proxy.backend.hashType =
                new HashType(
                        Check.present(METHODS.get(method), method),
                        function,
                        avalanche,
                        proxy.backend.hashType.balanceFactorPercent());
    }

    private static void balanceFactor(Line line, ProxyDraft proxy) throws InvalidLineException {
        ConfigToken token = line.take("a percentage");
        line.unread();
        int factor = line.integer("a percentage", 0, MAX_LENGTH);
        line.end();
        if (factor != 0 && factor <= 100) {
            throw line.error(token, "the factor must be 0 or more than 100");
        }
        HashType type = proxy.backend.hashType;
        proxy.backend.hashType =
                new HashType(type.method(), type.function(), type.avalanche(), factor);
    }
}
