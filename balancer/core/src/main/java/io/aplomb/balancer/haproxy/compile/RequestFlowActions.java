package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.model.NameLookup;
import io.aplomb.balancer.model.Resolvers;
import io.aplomb.balancer.model.TcpAction;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import org.jspecify.annotations.Nullable;

/**
 * Parsers for the {@code do-resolve}, {@code pause}, {@code early-hint} and {@code set-retries}
 * actions.
 */
final class RequestFlowActions {

    private static final int MAX_RETRIES = 100;

    private final LoadContext load;

    RequestFlowActions(LoadContext load) {
        this.load = load;
    }

    void http(ActionTable<HttpAction> table) {
        table.on("do-resolve", (line, site) -> new HttpAction.Resolve(lookup(line, site)));
        table.on("pause", this::pause);
        table.on("early-hint", this::hint);
        table.on(
                "set-retries",
                (line, site) -> {
                    int number = retries(line);
                    return new HttpAction.SetRetries(expressionUnless(number, line, site), number);
                });
    }

    void tcp(ActionTable<TcpAction> table) {
        table.on("do-resolve", (line, site) -> new TcpAction.Resolve(lookup(line, site)));
        table.on(
                "set-retries",
                (line, site) -> {
                    int number = retries(line);
                    return new TcpAction.SetRetries(expressionUnless(number, line, site), number);
                });
    }

    /** Parses {@code do-resolve(VARIABLE,RESOLVERS[,ipv4|ipv6]) EXPRESSION}. */
    private NameLookup lookup(Line line, ActionParseContext site) throws InvalidLineException {
        ConfigToken at = line.last();
        String[] parts = site.argument().split(",", -1);
        if (parts.length < 2 || parts.length > 3) {
            throw line.error(
                    at,
                    "'do-resolve' needs a variable and a resolvers section",
                    "write: do-resolve(txn.address,RESOLVERS,ipv4) hdr(host),host_only");
        }
        String variable =
                CounterActions.variable(
                        line, new ActionParseContext(site.proxy(), site.point(), parts[0]));
        Resolvers section =
                ServerNameParameters.section(
                        load,
                        line,
                        new ConfigToken(parts[1].strip(), false, at.position(), at.width()));
        String family = parts.length == 3 ? parts[2].strip() : "ipv6";
        if (!family.equals("ipv4") && !family.equals("ipv6")) {
            throw line.error(at, "'%s' is neither ipv4 nor ipv6".formatted(family));
        }
        SampleExpression name = load.expressions().expression(line, site.point());
        return new NameLookup(variable, section, family.equals("ipv4"), name);
    }

    private HttpAction pause(Line line, ActionParseContext site) throws InvalidLineException {
        if (!line.peek().isEmpty() && Character.isDigit(line.peek().charAt(0))) {
            return new HttpAction.Pause(null, line.timeMs("a time"));
        }
        return new HttpAction.Pause(load.expressions().expression(line, site.point()), 0);
    }

    private HttpAction hint(Line line, ActionParseContext site) throws InvalidLineException {
        String name = HttpMessageActions.name(line);
        LogFormat value = load.expressions().format(line, line.take("a value"), site.point());
        return new HttpAction.EarlyHint(name, value);
    }

    /**
     * Consumes and returns the next token if it is a number, otherwise returns {@link
     * BoundedIntegers#NONE}.
     */
    private static int retries(Line line) throws InvalidLineException {
        boolean fixed = !line.peek().isEmpty() && Character.isDigit(line.peek().charAt(0));
        return fixed ? line.integer("a number", 0, MAX_RETRIES) : BoundedIntegers.NONE;
    }

    private @Nullable SampleExpression expressionUnless(
            int number, Line line, ActionParseContext site) throws InvalidLineException {
        return number == BoundedIntegers.NONE
                ? load.expressions().expression(line, site.point())
                : null;
    }
}
