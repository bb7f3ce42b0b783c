package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.facts.VariableTarget;
import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.model.PacketMark;
import io.aplomb.balancer.model.Reply;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parsers for the {@code http-request}, {@code http-response} and {@code http-after-response}
 * actions that do not modify the message (manual 4.2).
 */
final class HttpActions {

    private static final int DENY_REQUEST_STATUS = 403;
    private static final int DENY_RESPONSE_STATUS = 502;
    private static final int TARPIT_STATUS = 500;
    private static final int MAX_CAPTURE_CHARS = 65_535;

    private final LoadContext load;
    private final ReplyReader replies;
    private final RedirectReader redirects;
    private final CounterActions counters;

    HttpActions(LoadContext load, ReplyReader replies) {
        this.load = load;
        this.replies = replies;
        this.redirects = new RedirectReader(load);
        this.counters = new CounterActions(load);
    }

    /** Registers the actions for both requests and responses. */
    void shared(ActionTable<HttpAction> table) {
        table.on("allow", (line, site) -> new HttpAction.Allow());
        table.on("set-var", this::setVariable);
        table.on("set-var-fmt", this::setVariableFormat);
        table.on(
                "unset-var",
                (line, site) -> new HttpAction.UnsetVariable(CounterActions.variable(line, site)));
        table.on("strict-mode", HttpActions::strictMode);
        counterActions(table);
        arrays(table);
        table.on("set-log-level", HttpActions::logLevel);
        table.on("capture", this::capture);
    }

    /** Registers the actions that end the processing of a message, and {@code set-timeout}. */
    void terminalActions(ActionTable<HttpAction> table) {
        table.on(
                "deny",
                (line, site) ->
                        new HttpAction.Deny(
                                replies.read(
                                        line,
                                        site.onResponse()
                                                ? DENY_RESPONSE_STATUS
                                                : DENY_REQUEST_STATUS,
                                        new Reply.Body.DefaultErrors(),
                                        site.point())));
        table.on(
                "return",
                (line, site) ->
                        new HttpAction.Return(
                                replies.read(line, 200, new Reply.Body.Empty(), site.point())));
        table.on("redirect", (line, site) -> redirects.read(line, site.point()));
        table.on("set-timeout", this::setTimeout);
        table.on("silent-drop", (line, site) -> new HttpAction.SilentDrop());
    }

    /** Registers the request-only actions. */
    void requests(ActionTable<HttpAction> table) {
        table.on(
                "tarpit",
                (line, site) ->
                        new HttpAction.Tarpit(
                                replies.read(
                                        line,
                                        TARPIT_STATUS,
                                        new Reply.Body.DefaultErrors(),
                                        site.point())));
        table.on("reject", (line, site) -> new HttpAction.Reject());
        table.on("auth", HttpActions::authenticate);
        table.on("set-src", (line, site) -> new HttpAction.SetSource(expression(line, site)));
        table.on(
                "set-src-port",
                (line, site) -> new HttpAction.SetSourcePort(expression(line, site)));
        table.on("set-dst", (line, site) -> new HttpAction.SetDestination(expression(line, site)));
        table.on(
                "set-dst-port",
                (line, site) -> new HttpAction.SetDestinationPort(expression(line, site)));
        table.on("disable-l7-retry", (line, site) -> new HttpAction.DisableLayer7Retry());
        table.on(
                "set-priority-class",
                (line, site) -> new HttpAction.SetPriority(expression(line, site), false));
        table.on(
                "set-priority-offset",
                (line, site) -> new HttpAction.SetPriority(expression(line, site), true));
        table.on("use-service", HttpActions::service);
        table.on(
                "wait-for-handshake",
                (line, site) -> {
                    line.notice(
                            line.last(),
                            "'wait-for-handshake' has no effect: early data is refused");
                    return new HttpAction.NoEffect("wait-for-handshake");
                });
    }

    /** Parses {@code wait-for-body time T [at-least N]}. */
    static HttpAction waitForBody(Line line, ActionParseContext site) throws InvalidLineException {
        line.oneOf("word", List.of("time"));
        long timeMs = line.timeMs("a time");
        long atLeast = line.takeIf("at-least") ? line.size("a size", Integer.MAX_VALUE) : 0;
        return new HttpAction.WaitForBody(timeMs, atLeast);
    }

    private SampleExpression expression(Line line, ActionParseContext site)
            throws InvalidLineException {
        return load.expressions().expression(line, site.point());
    }

    private HttpAction setVariable(Line line, ActionParseContext site) throws InvalidLineException {
        VariableTarget target = CounterActions.target(line, site);
        return new HttpAction.SetVariable(target, expression(line, site), null);
    }

    private HttpAction setVariableFormat(Line line, ActionParseContext site)
            throws InvalidLineException {
        VariableTarget target = CounterActions.target(line, site);
        LogFormat format = load.expressions().data(line, site.point());
        return new HttpAction.SetVariable(target, null, format);
    }

    private static HttpAction strictMode(Line line, ActionParseContext site)
            throws InvalidLineException {
        return new HttpAction.StrictMode(line.oneOf("mode", List.of("on", "off")).equals("on"));
    }

    private static HttpAction logLevel(Line line, ActionParseContext site)
            throws InvalidLineException {
        return new HttpAction.SetLogLevel(level(line));
    }

    /** Parses a log level, which may be {@link LogLines#SILENT}. */
    static int level(Line line) throws InvalidLineException {
        ConfigToken token = line.take("a log level");
        int level = LogLines.levelNumber(token.text());
        if (level < LogLines.SILENT) {
            throw line.error(
                    token,
                    "unknown log level '%s'".formatted(token.text()),
                    "expected emerg alert crit err warning notice info debug or silent");
        }
        return level;
    }

    private HttpAction capture(Line line, ActionParseContext site) throws InvalidLineException {
        SampleExpression value = expression(line, site);
        if (line.takeIf("id")) {
            return new HttpAction.Capture(
                    value, line.integer("a slot", 0, MAX_CAPTURE_CHARS), false);
        }
        line.oneOf("word", List.of("len", "id"));
        int length = line.integer("a length", 1, MAX_CAPTURE_CHARS);
        if ((!site.proxy().hasFrontend() && !site.proxy().isDefaults()) || site.onResponse()) {
            throw line.error(
                    line.keyword(),
                    "'capture ... len' is only allowed in a frontend's request rules",
                    "declare a slot with 'declare capture' and write: capture EXPRESSION id N");
        }
        return new HttpAction.Capture(value, site.proxy().frontend.declareCapture(length), true);
    }

    /** Registers the tracking actions, which are unavailable once the response is being sent. */
    void tracking(ActionTable<HttpAction> table) {
        table.onNumbered(
                "track-sc",
                CounterActions.DEFAULT_COUNTERS,
                (line, site) -> {
                    int counter = counters.counter(line, site);
                    CounterActions.Tracked tracked = counters.tracked(line, site);
                    return new HttpAction.Track(counter, tracked.key(), tracked.table());
                });
    }

    private void counterActions(ActionTable<HttpAction> table) {
        table.on(
                "sc-inc-gpc0",
                (line, site) -> new HttpAction.IncrementCounter(counters.counter(line, site), 0));
        table.on(
                "sc-inc-gpc1",
                (line, site) -> new HttpAction.IncrementCounter(counters.counter(line, site), 1));
        table.on(
                "sc-set-gpt0",
                (line, site) -> {
                    int counter = counters.counter(line, site);
                    CounterActions.Tag tag = counters.tag(line, site);
                    return new HttpAction.SetTag(counter, tag.expression(), tag.value());
                });
    }

    private void arrays(ActionTable<HttpAction> table) {
        table.on(
                "sc-inc-gpc",
                (line, site) -> new HttpAction.ChangeCounter(counters.increment(line, site)));
        table.on(
                "sc-add-gpc",
                (line, site) -> new HttpAction.ChangeCounter(counters.change(line, site, false)));
        table.on(
                "sc-set-gpt",
                (line, site) -> new HttpAction.ChangeCounter(counters.change(line, site, true)));
    }

    /** Registers the actions that mark packets to the client. */
    void marks(ActionTable<HttpAction> table) {
        for (String token : List.of("set-tos", "set-fc-tos")) {
            mark(table, token, PacketMark.Kind.TRAFFIC_CLASS);
        }
        for (String token : List.of("set-mark", "set-fc-mark")) {
            mark(table, token, PacketMark.Kind.FIREWALL_MARK);
        }
    }

    private void mark(ActionTable<HttpAction> table, String token, PacketMark.Kind kind) {
        table.on(
                token, (line, site) -> new HttpAction.MarkPackets(counters.mark(line, site, kind)));
    }

    private static HttpAction authenticate(Line line, ActionParseContext site)
            throws InvalidLineException {
        @Nullable String realm = line.takeIf("realm") ? line.text("a realm") : null;
        return new HttpAction.Authenticate(realm);
    }

    private HttpAction setTimeout(Line line, ActionParseContext site) throws InvalidLineException {
        boolean tunnel = line.oneOf("timeout", List.of("server", "tunnel")).equals("tunnel");
        if (!line.peek().isEmpty() && Character.isDigit(line.peek().charAt(0))) {
            return new HttpAction.SetTimeout(tunnel, null, line.timeMs("a time"));
        }
        return new HttpAction.SetTimeout(tunnel, expression(line, site), 0);
    }

    private static HttpAction service(Line line, ActionParseContext site)
            throws InvalidLineException {
        ConfigToken token = line.take("a service");
        if (token.is("prometheus-exporter")) {
            return new HttpAction.PrometheusExporter();
        }
        if (token.is("stub-status")) {
            return new HttpAction.StubStatus();
        }
        throw line.error(
                token,
                "service '%s' is not available".formatted(token.text()),
                "expected prometheus-exporter or stub-status");
    }

    void nice(ActionTable<HttpAction> table) {
        table.on(
                "set-nice",
                (line, site) -> new HttpAction.SetNice(load.global().kernel.loops.nice(line)));
    }
}
