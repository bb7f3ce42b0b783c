package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.EvaluationStage;
import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.model.CheckStep;
import io.aplomb.balancer.model.HealthCheck;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.List;

/** Handler for all forms of {@code option httpchk} (manual 4.2 "option httpchk"). */
final class HttpCheckOption {

    private final LoadContext load;

    HttpCheckOption(LoadContext load) {
        this.load = load;
    }

    void register(Registry<ProxyDraft> registry) {
        registry.onInvertible(
                "option httpchk",
                (line, proxy) -> {
                    if (line.isModified()) {
                        proxy.backend.check.kind = HealthCheck.Kind.CONNECT;
                        return;
                    }
                    proxy.backend.check.option(request(line));
                });
    }

    private CheckDraft.HttpRequest request(Line line) throws InvalidLineException {
        if (!line.hasNext()) {
            return CheckDraft.HttpRequest.DEFAULT;
        }
        ConfigToken first = line.take("a method or URI");
        if (!line.hasNext()) {
            return new CheckDraft.HttpRequest(null, uri(line, first), null, List.of(), null);
        }
        ConfigToken uri = line.take("a URI");
        String method = first.text();
        if (!line.hasNext()) {
            return new CheckDraft.HttpRequest(method, uri(line, uri), null, List.of(), null);
        }
        ConfigToken version = line.take("a version");
        if (line.hasNext() && !version.text().contains("\r\n")) {
            line.end();
        }
        // Headers appended to the version contain a space, which is often left unescaped.
        String text =
                line.hasNext() ? version.text() + " " + line.restText("a value") : version.text();
        String[] parts = text.replace("\\r\\n", "\r\n").split("\r\n\r\n", 2);
        String[] head = parts[0].split("\r?\n");
        List<CheckStep.Field> fields = new ArrayList<>();
        StringBuilder modernForm = new StringBuilder();
        for (int i = 1; i < head.length; i++) {
            fields.add(field(line, version, head[i], modernForm));
        }
        String body = parts.length > 1 ? parts[1] : "";
        if (head.length > 1 || !body.isEmpty()) {
            line.warning(
                    version,
                    "hiding headers or a body behind the version is obsolete since HAProxy 2.2",
                    "write: option httpchk and http-check send meth %s uri %s ver %s%s%s"
                            .formatted(
                                    method,
                                    uri.text(),
                                    head[0],
                                    modernForm,
                                    body.isEmpty() ? "" : " body \"" + body + "\""));
        }
        return new CheckDraft.HttpRequest(
                method,
                uri(line, uri),
                head[0],
                fields,
                body.isEmpty() ? null : Expressions.literal(body));
    }

    private CheckStep.Field field(Line line, ConfigToken at, String text, StringBuilder modernForm)
            throws InvalidLineException {
        int colon = text.indexOf(':');
        if (colon <= 0) {
            throw line.error(at, "'%s' is not a header".formatted(text));
        }
        String name = text.substring(0, colon).strip();
        String value = text.substring(colon + 1).strip();
        modernForm.append(" hdr ").append(name).append(' ');
        modernForm.append(value.contains(" ") ? '"' + value + '"' : value);
        return new CheckStep.Field(
                name,
                load.expressions()
                        .format(
                                line,
                                new ConfigToken(value, false, at.position(), at.width()),
                                EvaluationStage.HEALTH_CHECK));
    }

    private static LogFormat uri(Line line, ConfigToken token) {
        if (token.text().startsWith("/server-status")) {
            line.notice(
                    token,
                    "'/server-status' is a page of Apache httpd: a server without it"
                            + " returns 404 and is marked down");
        }
        return Expressions.literal(token.text());
    }
}
