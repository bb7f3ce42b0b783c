package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.EvaluationStage;
import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.model.CheckStep;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.List;

/** Handlers for {@code http-check ...} (manual 4.2 "http-check"). */
final class HttpCheckDirectives {

    private static final List<String> SEND_PARAMETERS =
            List.of("meth", "uri", "uri-lf", "ver", "hdr", "body", "body-lf", "comment");

    private final LoadContext load;
    private final CheckRules rules;

    HttpCheckDirectives(LoadContext load) {
        this.load = load;
        this.rules = new CheckRules(load);
    }

    void register(Registry<ProxyDraft> registry) {

        registry.on(
                "http-check comment",
                (line, proxy) ->
                        proxy.backend
                                .check
                                .ownHttpSteps()
                                .add(new CheckStep.Comment(line.restText("a text"))));
        registry.on(
                "http-check connect",
                (line, proxy) -> proxy.backend.check.ownHttpSteps().add(rules.connect(line)));
        registry.on("http-check send", this::send);
        registry.on(
                "http-check disable-on-404",
                (line, proxy) -> proxy.backend.check.disableOn404 = true);
        registry.on("http-check send-state", (line, proxy) -> proxy.backend.check.sendState = true);
        registry.on(
                "http-check expect",
                (line, proxy) -> {
                    CheckStep.Expect expect = new CheckExpectation(load, true).read(line);
                    proxy.backend.check.ownHttpSteps().add(expect);
                });
        for (String action : new String[] {"set-var", "set-var-fmt", "unset-var"}) {
            registry.on(
                    "http-check " + action,
                    (line, proxy) -> {
                        line.unread();
                        proxy.backend.check.ownHttpSteps().add(rules.variable(line, action));
                    });
        }
    }

    private void send(Line line, ProxyDraft proxy) throws InvalidLineException {
        CheckDraft check = proxy.backend.check;
        String method = null;
        LogFormat uri = null;
        String version = null;
        List<CheckStep.Field> fields = new ArrayList<>();
        LogFormat body = null;
        String comment = null;
        while (line.hasNext()) {
            ConfigToken token = line.take("a parameter");
            switch (token.text()) {
                case "meth" -> method = line.text("a method");
                case "uri" -> uri = Expressions.literal(line.text("a URI"));
                case "uri-lf" ->
                        uri =
                                load.expressions()
                                        .format(
                                                line,
                                                line.take("a log format"),
                                                EvaluationStage.HEALTH_CHECK);
                case "ver" -> version = line.text("a version");
                case "hdr" -> fields.add(field(line));
                case "body" -> body = Expressions.literal(line.text("a body"));
                case "body-lf" -> body = rules.format(line);
                case "comment" -> comment = line.text("a text");
                default ->
                        throw line.unknown(token, "'http-check send' parameter", SEND_PARAMETERS);
            }
        }
        CheckDraft.HttpRequest request =
                new CheckDraft.HttpRequest(method, uri, version, fields, body);
        check.send(request, comment);
    }

    private CheckStep.Field field(Line line) throws InvalidLineException {
        String name = line.text("a header name");
        ConfigToken value = line.take("a value");
        return new CheckStep.Field(
                name, load.expressions().format(line, value, EvaluationStage.HEALTH_CHECK));
    }
}
