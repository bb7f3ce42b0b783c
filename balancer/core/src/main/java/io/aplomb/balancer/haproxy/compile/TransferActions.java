package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.acl.ConditionParser;
import io.aplomb.balancer.haproxy.value.SizeValue;
import io.aplomb.balancer.model.Buffering;
import io.aplomb.balancer.model.HttpAction;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import io.aplomb.http.Dialect;
import java.util.List;

/** Parsers for the actions of {@code http-request} that copy, buffer or limit a transfer. */
final class TransferActions {
    private static final int DEFAULT_COPIES = 100;
    private static final int DEFAULT_COPIED_BODY_BYTES = 64 << 10;

    /** Upper limit, because a mirrored body is held entirely in memory. */
    private static final int MAX_COPIED_BODY_BYTES = 64 << 20;

    private static final long DEFAULT_GRACE_MS = 10_000;

    /** The part of a body that needs no temporary file. Each slow client can hold this much. */
    private static final int BUFFERED_MEMORY_BYTES = 16 << 10;

    private TransferActions() {}

    static void register(ActionTable<HttpAction> request, LoadContext load) {
        request.on("mirror", (line, _) -> mirror(line, load));
        request.on("set-buffering", (line, _) -> buffering(line));
        request.on("set-max-body", (line, _) -> maxBody(line));
        request.on("nginx-limit-req", (line, _) -> limitRequests(line, load));
        request.on("set-min-rate", (line, _) -> minRate(line));
    }

    private static HttpAction mirror(Line line, LoadContext load) throws InvalidLineException {
        ConfigToken backend = line.take("the name of a backend");
        boolean withBody = true;
        int copies = DEFAULT_COPIES;
        int bodyBytes = DEFAULT_COPIED_BODY_BYTES;
        while (line.hasNext() && !ConditionParser.isStart(line.peek())) {
            switch (line.oneOf("parameter", List.of("max", "max-body", "no-body"))) {
                case "max" -> copies = line.integer("a number of requests", 1, Integer.MAX_VALUE);
                case "max-body" ->
                        bodyBytes = line.size("a size such as 64k", MAX_COPIED_BODY_BYTES);
                default -> withBody = false;
            }
        }
        load.shared().mirrors.add(backend);
        return new HttpAction.Mirror(backend.text(), copies, bodyBytes, withBody);
    }

    private static HttpAction buffering(Line line) throws InvalidLineException {
        boolean on = line.oneOf("value", List.of("on", "off")).equals("on");
        long spaceBytes = Long.MAX_VALUE;
        String directory = Buffering.DIRECTORY;
        while (on && line.hasNext() && !ConditionParser.isStart(line.peek())) {
            if (line.oneOf("parameter", List.of("directory", "max-space")).equals("max-space")) {
                spaceBytes =
                        (long) line.integer("a number of megabytes", 1, Integer.MAX_VALUE) << 20;
            } else {
                directory = line.take("a directory").text();
            }
        }
        if (!directory.startsWith("/")) {
            throw line.error(line.last(), "the directory is relative", "write an absolute path");
        }
        return new HttpAction.SetBuffering(
                new Buffering(on, BUFFERED_MEMORY_BYTES, Long.MAX_VALUE, directory, spaceBytes),
                new Buffering(
                        on,
                        BUFFERED_MEMORY_BYTES,
                        Buffering.RESPONSE_FILE_BYTES,
                        directory,
                        spaceBytes));
    }

    private static HttpAction maxBody(Line line) throws InvalidLineException {
        return new HttpAction.SetMaxBody(
                line.value(line.take("a size such as 10m"), SizeValue::parse));
    }

    private static HttpAction minRate(Line line) throws InvalidLineException {
        int rate = line.size("bytes per second such as 1k", Integer.MAX_VALUE);
        long graceMs =
                line.takeIf("grace") ? ResilienceDirectives.positiveTimeMs(line) : DEFAULT_GRACE_MS;
        return new HttpAction.SetMinRate(rate, graceMs);
    }

    private static HttpAction limitRequests(Line line, LoadContext load)
            throws InvalidLineException {
        if (load.global().dialect != Dialect.RFC) {
            throw line.error(
                    line.last(),
                    "this action is the translation of limit_req in nginx.conf",
                    "use track-sc0 with a stick table");
        }
        return new HttpAction.LimitRequests();
    }
}
