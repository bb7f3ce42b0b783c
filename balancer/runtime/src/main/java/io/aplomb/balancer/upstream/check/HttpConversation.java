package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.expr.facts.CopiedPayload;
import io.aplomb.balancer.expr.value.Octets;
import io.aplomb.balancer.model.CheckStep;
import io.aplomb.balancer.model.CheckStep.Expectation;
import io.aplomb.balancer.model.Server;
import io.aplomb.balancer.protocol.http2.SingleStream;
import io.aplomb.balancer.upstream.check.Conversation.Finding;
import io.aplomb.balancer.upstream.health.CheckStatus;
import io.aplomb.base.Check;
import io.aplomb.http.Authority;
import io.aplomb.http.BodyReader;
import io.aplomb.http.Compliance;
import io.aplomb.http.Dialect;
import io.aplomb.http.FieldName;
import io.aplomb.http.Framing;
import io.aplomb.http.HeadLimits;
import io.aplomb.http.HeadParser;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import io.aplomb.http.Upgrades;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The request and expect steps of {@code option httpchk}. */
final class HttpConversation implements Conversation {
    private static final HeadLimits LIMITS = HeadLimits.DEFAULT.in(Dialect.HAPROXY);

    private static final int SWITCHING_PROTOCOLS = 101;
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;

    /** Methods whose requests carry Content-Length only if they have a body. */
    private static final Set<String> WITHOUT_BODY = Set.of("OPTIONS", "GET", "HEAD", "DELETE");

    private final CheckConnection connection;
    private final CheckContext context;
    private final CheckPlan plan;
    private final Talk talk;
    private final HttpHead head = new HttpHead(LIMITS);
    private final BodyReader reader = new BodyReader();
    private final StringBuilder body = new StringBuilder();
    private final ByteBuf in;
    private HttpMethod method = HttpMethod.OTHER;

    /** The generated WebSocket key; empty if none was generated. */
    private String ownKey = "";

    private boolean answered;
    private boolean ended;

    /** Creates the conversation. @param protocol null for the protocol negotiated by ALPN, or else HTTP/1 */
    HttpConversation(
            CheckConnection connection,
            Server.@Nullable Protocol protocol,
            CheckContext context,
            CheckPlan plan) {
        this.connection = connection;
        this.context = context;
        this.plan = plan;
        this.in = Unpooled.wrappedBuffer(new byte[plan.bufferBytes()]).clear();
        Server.Protocol agreed =
                connection.agreedOnHttp2() ? Server.Protocol.HTTP_2 : Server.Protocol.HTTP_1;
        this.talk =
                switch (protocol == null ? agreed : protocol) {
                    case HTTP_1 -> new Talk.Http1();
                    case HTTP_2 -> new Talk.Http2(new SingleStream());
                    case FAST_CGI ->
                            new ApplicationTalk(
                                    Check.present(plan.application(), "application"),
                                    context,
                                    plan.bufferBytes());
                };
        connection.facts().httpMajorVersion(talk instanceof Talk.Http2 ? 2 : 1);
    }

    @Override
    public void send(CheckStep step) throws CheckFailure {
        CheckStep.HttpSend send = (CheckStep.HttpSend) step;
        byte[] content = Octets.of(send.body() == null ? "" : send.body().render(context));
        HttpHead request;
        try {
            request = requestHead(send, content);
        } catch (IllegalArgumentException malformed) {
            throw new CheckFailure(CheckStatus.L7_RESPONSE, String.valueOf(malformed.getMessage()));
        }
        method = request.methodToken();
        answered = false;
        boolean keyless = !request.contains(Upgrades.WEBSOCKET_KEY);
        connection.send(talk.request(request, content));
        ownKey = keyless ? request.firstValue(Upgrades.WEBSOCKET_KEY) : "";
    }

    private HttpHead requestHead(CheckStep.HttpSend send, byte[] content) {
        HttpHead request = new HttpHead(LIMITS);
        String uri = send.uri().render(context);
        request.startRequest(
                send.method(),
                uri.isEmpty() ? "/" : uri,
                send.version().equals("HTTP/1.0") ? 0 : 1);
        for (CheckStep.Field field : send.fields()) {
            String value = field.value().render(context);
            if (!value.isEmpty()) {
                request.add(field.name().toLowerCase(Locale.ROOT), value);
            }
        }
        Authority.followHost(request);
        if (plan.stateHeader() != null) {
            request.add(ServerStateHeader.NAME, plan.stateHeader());
        }
        request.remove(FieldName.CONTENT_LENGTH);
        request.remove(FieldName.TRANSFER_ENCODING);
        if (content.length > 0 || !WITHOUT_BODY.contains(send.method())) {
            request.add("content-length", Integer.toString(content.length));
        }
        return request;
    }

    @Override
    public Finding expect(CheckStep.Expect step, StepText text) throws IOException, CheckFailure {
        if (!answered) {
            in.clear();
            readHead();
        }
        int status = head.status();
        if (plan.stopsOn404() && status == NOT_FOUND) {
            return new Finding(CheckStatus.L7_OK_CONDITIONAL, status, "");
        }
        return switch (step.expectation()) {
            case Expectation.Status(var ranges) ->
                    ofHead(
                            step,
                            ranges.stream()
                                    .anyMatch(
                                            range ->
                                                    range.first() <= status
                                                            && status <= range.last()));
            case Expectation.StatusPattern(Pattern wanted) ->
                    ofHead(step, wanted.matcher(Integer.toString(status)).find());
            case Expectation.Header wanted -> ofHead(step, Matches.field(wanted, head, context));
            default -> ofBody(step);
        };
    }

    @Override
    public void close() {
        talk.close();
    }

    private Finding ofHead(CheckStep.Expect step, boolean found) {
        return found == step.negated()
                ? new Finding(CheckStatus.L7_STATUS, head.status(), head.reason())
                : new Finding(CheckStatus.L7_OK, head.status(), "");
    }

    private Finding ofBody(CheckStep.Expect step) throws IOException, CheckFailure {
        // As in HAProxy, report the first status, but match the body that follows any interim
        // responses.
        int status = head.status();
        while (head.status() < OK && head.status() != SWITCHING_PROTOCOLS) {
            readHead();
        }
        while (!ended
                && !reader.isFinished()
                && (step.minBytes() > 0 ? body.length() < step.minBytes() : !isInBody(step))) {
            readMore();
            takeBody();
        }
        if (!body.isEmpty() && isInBody(step) != step.negated()) {
            return new Finding(CheckStatus.L7_OK, status, "");
        }
        String mismatch =
                step.negated()
                        ? "HTTP check matched unwanted content"
                        : "HTTP content check did not match";
        return new Finding(
                CheckStatus.L7_RESPONSE,
                status,
                body.isEmpty() ? "HTTP content check could not find a response body" : mismatch);
    }

    private boolean isInBody(CheckStep.Expect step) throws CheckFailure {
        return !body.isEmpty() && Matches.text(step.expectation(), body.toString(), context);
    }

    private void readHead() throws IOException, CheckFailure {
        HeadParser parser = HeadParser.ofResponses(LIMITS, Compliance.RELAXED);
        HeadParser.Result parsed =
                in.isReadable() ? parser.parse(in, head) : HeadParser.Result.NEED_MORE;
        while (parsed == HeadParser.Result.NEED_MORE && !ended) {
            readMore();
            parsed = parser.parse(in, head);
        }
        if (parsed != HeadParser.Result.COMPLETE || answersAnotherKey()) {
            throw new CheckFailure(CheckStatus.L7_RESPONSE, "");
        }
        if (talk instanceof Talk.Http2) {
            head.cameByHttp2();
        }
        answered = true;
        reader.begin(Framing.ofResponse(head, method), head.contentLength(), Compliance.RELAXED);
        body.setLength(0);
        takeBody();
    }

    private boolean answersAnotherKey() {
        return head.status() == SWITCHING_PROTOCOLS
                && !ownKey.isEmpty()
                && !Upgrades.accepts(head, ownKey);
    }

    /** Reads more data. A full buffer counts as end of stream. */
    private void readMore() throws IOException, CheckFailure {
        int read = in.isWritable() ? talk.read(connection, in.array(), in.writerIndex()) : -1;
        ended = read < 0;
        in.writerIndex(in.writerIndex() + Math.max(0, read));
    }

    private void takeBody() {
        int count = reader.nextData(in);
        while (count > 0) {
            body.append(in.readCharSequence(count, StandardCharsets.ISO_8859_1));
            count = reader.nextData(in);
        }
        ended |= count == BodyReader.ERROR;
        context.answered(
                head, new CopiedPayload(Octets.of(body.toString()), true, head.contentLength()));
    }
}
