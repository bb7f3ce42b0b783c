package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.EvaluationStage;
import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.facts.VariableTarget;
import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.expr.value.ByteStrings;
import io.aplomb.balancer.model.CheckStep;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.Server;
import io.aplomb.base.Bytes;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.HexFormat;
import java.util.List;

/** Parsers for the rules that {@code http-check} and {@code tcp-check} share (manual 4.2). */
final class CheckRules {

    private static final int MAX_PORT = 65_535;

    private static final List<String> CONNECT_PARAMETERS =
            List.of(
                    "default",
                    "via-socks4",
                    "port",
                    "addr",
                    "send-proxy",
                    "ssl",
                    "sni",
                    "alpn",
                    "proto",
                    "linger",
                    "comment");

    private final LoadContext load;

    CheckRules(LoadContext load) {
        this.load = load;
    }

    /** Parses {@code connect [default] [port P] [addr A] ...}. */
    CheckStep.Connect connect(Line line) throws InvalidLineException {
        String comment = null;
        EndpointSpec address = null;
        int port = 0;
        boolean tls = false;
        String sni = null;
        List<String> alpn = List.of();
        boolean sendProxy = false;
        SampleExpression computedPort = null;
        boolean defaults = false;
        Server.Protocol protocol = null;
        boolean linger = false;
        boolean viaSocks4 = false;
        while (line.hasNext()) {
            ConfigToken token = line.take("a parameter");
            switch (token.text()) {
                case "default" -> defaults = true;
                case "via-socks4" -> viaSocks4 = true;
                case "linger" -> linger = true;
                case "comment" -> comment = line.text("a text");
                case "addr" ->
                        address =
                                Addresses.resolved(
                                        load, Addresses.plain(line, line.take("an address")));
                case "port" -> {
                    if (line.peek().matches("[0-9]*")) {
                        port = line.integer("a port", 1, MAX_PORT);
                    } else {
                        computedPort =
                                load.expressions().expression(line, EvaluationStage.HEALTH_CHECK);
                    }
                }
                case "ssl" -> tls = true;
                case "send-proxy" -> sendProxy = true;
                case "sni" -> sni = line.text("a host name");
                case "alpn" -> alpn = TlsVersions.protocols(line);
                case "proto" -> protocol = protocol(line);
                default -> throw line.unknown(token, "'connect' parameter", CONNECT_PARAMETERS);
            }
        }
        return new CheckStep.Connect(
                comment,
                address,
                port,
                tls,
                sni,
                alpn,
                sendProxy,
                computedPort,
                defaults,
                protocol,
                linger,
                viaSocks4);
    }

    static Server.Protocol protocol(Line line) throws InvalidLineException {
        return switch (line.oneOf("protocol", List.of("h1", "h2", "fcgi", "none"))) {
            case "h2" -> Server.Protocol.HTTP_2;
            case "fcgi" -> Server.Protocol.FAST_CGI;
            default -> Server.Protocol.HTTP_1;
        };
    }

    /**
     * Parses {@code set-var(check.x) EXPR}, {@code set-var-fmt(check.x) FORMAT} or {@code
     * unset-var(check.x)}.
     */
    CheckStep variable(Line line, String action) throws InvalidLineException {
        ConfigToken token = line.take("an action");
        int open = token.text().indexOf('(');
        if (open < 0 || !token.text().endsWith(")")) {
            throw line.error(token, "'%s' needs a variable in parentheses".formatted(action));
        }
        VariableTarget target =
                CounterActions.target(
                        line, token.text().substring(open + 1, token.text().length() - 1));
        if (action.equals("unset-var")) {
            line.end();
            return new CheckStep.SetVariable(null, target, null, null);
        }
        if (action.equals("set-var-fmt")) {
            LogFormat format = format(line);
            line.end();
            return new CheckStep.SetVariable(null, target, null, format);
        }
        SampleExpression value = load.expressions().expression(line, EvaluationStage.HEALTH_CHECK);
        line.end();
        return new CheckStep.SetVariable(null, target, value, null);
    }

    LogFormat format(Line line) throws InvalidLineException {
        return load.expressions().data(line, EvaluationStage.HEALTH_CHECK);
    }

    /** Decodes hexadecimal digits. */
    static Bytes hexadecimal(Line line, ConfigToken token) throws InvalidLineException {
        String text = token.text();
        if (text.isEmpty() || text.length() % 2 != 0 || !text.matches("[0-9A-Fa-f]*")) {
            throw line.error(
                    token,
                    "'%s' is not a sequence of bytes".formatted(text),
                    "expected an even number of hexadecimal digits");
        }
        return Bytes.of(HexFormat.of().parseHex(text));
    }

    static Bytes bytes(String text) {
        return Bytes.of(ByteStrings.of(text));
    }
}
