package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.EvaluationStage;
import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.model.SendProxy;
import io.aplomb.balancer.model.SendProxy.Detail;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Handlers for the PROXY protocol parameters of a {@code server} line (manual 5.2). */
final class SendProxyParameters {

    private static final int MAX_TYPE = 255;

    private final LoadContext load;

    SendProxyParameters(LoadContext load) {
        this.load = load;
    }

    void register(Registry<ServerDraft> registry) {
        registry.on("send-proxy", (line, server) -> server.sendProxy.v1 = true);
        registry.on("send-proxy-v2", (line, server) -> send(server));
        registry.on("send-proxy-v2-ssl", (line, server) -> send(server, Detail.SSL));
        registry.on(
                "send-proxy-v2-ssl-cn", (line, server) -> send(server, Detail.SSL, Detail.CERT_CN));
        registry.on("no-send-proxy", (line, server) -> server.sendProxy.v1 = false);
        registry.on("no-send-proxy-v2", (line, server) -> omit(server));
        registry.on("no-send-proxy-v2-ssl", (line, server) -> omit(server, Detail.SSL));
        registry.on(
                "no-send-proxy-v2-ssl-cn",
                (line, server) -> omit(server, Detail.SSL, Detail.CERT_CN));
        registry.on("proxy-v2-options", SendProxyParameters::options);
        registry.on("set-proxy-v2-tlv-fmt", this::field);
    }

    private static void send(ServerDraft server, Detail... details) {
        server.sendProxy.v2 = true;
        server.sendProxy.details.addAll(List.of(details));
    }

    private static void omit(ServerDraft server, Detail... details) {
        server.sendProxy.v2 = false;
        server.sendProxy.details.removeAll(List.of(details));
    }

    private static void options(Line line, ServerDraft server) throws InvalidLineException {
        ConfigToken token = line.take("options such as ssl,authority");
        List<String> known =
                Arrays.stream(Detail.values())
                        .map(each -> each.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                        .toList();
        for (String option : token.text().split(",")) {
            int at = known.indexOf(option);
            if (at < 0) {
                throw line.unknown(token, "option", known);
            }
            Detail detail = Detail.values()[at];
            server.sendProxy.details.add(detail);
            switch (detail) {
                case SSL, CERT_CN, CERT_KEY, CERT_SIG, SSL_CIPHER ->
                        server.sendProxy.details.add(Detail.SSL);
                case AUTHORITY, CRC32C, UNIQUE_ID -> {}
            }
        }
    }

    /** Handles {@code set-proxy-v2-tlv-fmt(TYPE) FORMAT}. */
    private void field(Line line, ServerDraft server) throws InvalidLineException {
        ConfigToken at = line.last();
        String text = at.text().substring(at.text().indexOf('(') + 1).replace(")", "");
        int type = -1;
        try {
            type = Integer.decode(text);
        } catch (NumberFormatException notANumber) {
            // reported below
        }
        if (type < 0 || type > MAX_TYPE) {
            throw line.error(
                    at,
                    "'%s' is not the type of a field".formatted(text),
                    "write for example set-proxy-v2-tlv-fmt(0xE1) %[fc_pp_tlv(0xE1)]");
        }
        ConfigToken format = line.take("a log format");
        LogFormat value = load.expressions().format(line, format, EvaluationStage.SERVER_CHOICE);
        server.sendProxy.fields.add(new SendProxy.Field(type, value));
    }
}
