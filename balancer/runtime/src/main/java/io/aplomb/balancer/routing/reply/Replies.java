package io.aplomb.balancer.routing.reply;

import io.aplomb.balancer.model.ErrorReplies.ErrorReply;
import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.Reply;
import io.aplomb.balancer.routing.rules.Verdict;
import io.aplomb.balancer.routing.stream.NginxRequest;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.names.ConfiguredNames;
import io.aplomb.base.Bytes;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.StatusText;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Builder of locally generated responses. It writes each head into {@link Stream#responseHead()},
 * runs the http-after-response rules, and encodes the result.
 *
 * <p>The caller passes {@code mayKeep} if the client wants keep-alive, the proxy's mode allows it,
 * and the request body has been read. A response may still require closing the connection.
 */
public final class Replies {

    private static final byte[] NO_BODY = {};

    private Replies() {}

    /**
     * Returns the response for a final verdict, which is empty for verdicts that close the
     * connection.
     */
    public static PreparedReply of(Verdict verdict, Stream stream, boolean mayKeep) {
        return switch (verdict) {
            case Verdict.Deny(var reply) -> reply(reply, stream, mayKeep);
            case Verdict.Tarpit(var reply) -> reply(reply, stream, mayKeep);
            case Verdict.Return(var reply) -> reply(reply, stream, mayKeep);
            case Verdict.Redirect(var redirect, var location) ->
                    redirect(redirect, location, stream, mayKeep);
            case Verdict.ServerRedirect(var location) -> serverRedirect(location, stream);
            case Verdict.Authenticate(var realm, var proxy) ->
                    authenticate(realm, proxy, stream, mayKeep);
            case Verdict.Monitor(boolean fail) -> error(fail ? 503 : 200, stream, mayKeep);
            case Verdict.Plain plain -> plain(plain, stream, mayKeep);
            case Verdict.WaitForBody _,
                    Verdict.Statistics _,
                    Verdict.Metrics _,
                    Verdict.File _,
                    Verdict.Cached _ ->
                    throw noLocalResponse(verdict);
        };
    }

    private static PreparedReply plain(Verdict.Plain verdict, Stream stream, boolean mayKeep) {
        return switch (verdict) {
            case MALFORMED -> error(400, stream, mayKeep);
            case FAILED -> error(500, stream, mayKeep);
            case CLOSE, DROP -> PreparedReply.SILENT_CLOSE;
            case CONTINUE, ALLOW, PAUSE -> throw noLocalResponse(verdict);
        };
    }

    private static IllegalArgumentException noLocalResponse(Verdict verdict) {
        return new IllegalArgumentException("verdict has no local response: " + verdict);
    }

    /**
     * Returns the error response for a status: the backend's, the frontend's or the built-in one.
     */
    public static PreparedReply error(int status, Stream stream, boolean mayKeep) {
        ErrorReply configured = configured(status, stream);
        return switch (configured) {
            case null -> {
                NginxRequest nginx = stream.nginx();
                if (nginx != null) {
                    yield NginxErrors.of(status, stream, nginx, mayKeep);
                }
                builtIn(status, stream);
                yield ReplyEncoder.finish(stream, bodyOf(status), mayKeep);
            }
            case ErrorReply.Raw(Bytes message) ->
                    message.length() == 0
                            ? new PreparedReply(NO_BODY, status, true)
                            : raw(message, status, stream, mayKeep);
            case ErrorReply.Location(int code, String url) -> {
                HttpHead head = startHead(stream, code, code == 303 ? "See Other" : "Found");
                add(head, "cache-control", "no-cache");
                add(head, "content-length", "0");
                add(head, "location", url);
                stream.metrics().status(status);
                yield ReplyEncoder.finish(stream, NO_BODY, mayKeep).loggedAs(code, status);
            }
            case ErrorReply.Computed(var reply) -> reply(reply, stream, mayKeep);
        };
    }

    /**
     * Returns the error response for use before a valid request has arrived (400, 408). No rules
     * run on it, and the connection closes.
     */
    public static PreparedReply beforeRequest(int status, Stream stream) {
        ErrorReply configured = configured(status, stream);
        if (configured instanceof ErrorReply.Raw(Bytes message)) {
            return new PreparedReply(message.toArray(), status, true);
        }
        NginxRequest nginx = stream.nginx();
        if (nginx != null && status > 0) {
            return NginxErrors.beforeRequest(status, stream, nginx);
        }
        BuiltInErrors.BuiltInError error = BuiltInErrors.of(status);
        return error == null
                ? PreparedReply.SILENT_CLOSE
                : new PreparedReply(error.raw(), status, true);
    }

    /** Returns the response of a built-in service, such as the statistics page. */
    public static PreparedReply service(
            int status, Map<String, String> fields, byte[] body, Stream stream, boolean mayKeep) {
        HttpHead head = startHead(stream, status, StatusText.of(status));
        add(head, "content-length", Integer.toString(body.length));
        fields.forEach((name, value) -> add(head, name, value));
        return ReplyEncoder.finish(stream, body, mayKeep);
    }

    private static @Nullable ErrorReply configured(int status, Stream stream) {
        ErrorReply ofBackend = stream.backendConfig().errors().byStatus().get(status);
        return ofBackend != null
                ? ofBackend
                : stream.frontendConfig().errors().byStatus().get(status);
    }

    private static PreparedReply reply(Reply reply, Stream stream, boolean mayKeep) {
        stream.metrics().status(reply.status()); // for %ST in its body and fields
        byte[] body;
        switch (reply.body()) {
            case Reply.Body.DefaultErrors _ -> {
                return error(reply.status(), stream, mayKeep);
            }
            case Reply.Body.RawMessage(Bytes message) -> {
                return message.length() == 0
                        ? new PreparedReply(NO_BODY, reply.status(), true)
                        : raw(message, reply.status(), stream, mayKeep);
            }
            case Reply.Body.Empty _ -> body = NO_BODY;
            case Reply.Body.Fixed(Bytes bytes) -> body = bytes.toArray();
            case Reply.Body.Computed(var format) -> body = ReplyEncoder.render(format, stream);
        }
        // Render before this response replaces the message that the formats may read.
        List<String> values =
                reply.fields().stream().map(field -> field.value().render(stream)).toList();
        HttpHead head = startHead(stream, reply.status(), StatusText.of(reply.status()));
        for (int i = 0; i < values.size(); i++) {
            if (!values.get(i).isEmpty()) {
                add(head, reply.fields().get(i).name(), values.get(i));
            }
        }
        // The actual body length overrides any framing fields from the rule.
        head.remove(FieldName.CONTENT_LENGTH);
        head.remove(FieldName.TRANSFER_ENCODING);
        if (reply.status() >= 200 && reply.status() != 204 && reply.status() != 304) {
            add(head, "content-length", Integer.toString(body.length));
        }
        String contentType = reply.contentType();
        if (contentType != null && body.length > 0) {
            head.set(ConfiguredNames.field("content-type"), contentType);
        }
        return ReplyEncoder.finish(stream, body, mayKeep);
    }

    private static PreparedReply redirect(
            HttpAction.Redirect redirect, String location, Stream stream, boolean mayKeep) {
        HttpHead head = startHead(stream, redirect.code(), reason(redirect.code()));
        add(head, "content-length", "0");
        add(head, "location", location);
        switch (redirect.code()) {
            case 302, 303, 307 -> {
                if (stream.nginx() == null) {
                    add(head, "cache-control", "no-cache");
                }
            }
            default -> {
                // 301 and 308 are permanent, so they may be cached.
            }
        }
        String cookie = redirect.cookie();
        if (cookie != null) {
            add(head, "set-cookie", cookie);
        }
        return ReplyEncoder.finish(stream, NO_BODY, mayKeep && !hasBody(stream.requestHead()));
    }

    /**
     * Returns whether the request has a body. HAProxy closes after redirecting such a request, even
     * if the body was read.
     */
    private static boolean hasBody(@Nullable HttpHead request) {
        return request != null && (request.contentLength() > 0 || request.isChunked());
    }

    private static PreparedReply serverRedirect(String location, Stream stream) {
        HttpHead head = startHead(stream, 302, "Found");
        add(head, "cache-control", "no-cache");
        add(head, "content-length", "0");
        add(head, "location", location);
        return ReplyEncoder.finish(stream, NO_BODY, false);
    }

    private static PreparedReply authenticate(
            @Nullable String realm, Proxy proxy, Stream stream, boolean mayKeep) {
        boolean proxyStyle = stream.isProxyRequest();
        int status = proxyStyle ? 407 : 401;
        String challenge = "Basic realm=\"" + (realm == null ? proxy.name() : realm) + "\"";
        stream.ruleState()
                .challenge(
                        Map.entry(
                                proxyStyle ? "proxy-authenticate" : "www-authenticate", challenge));
        return error(status, stream, mayKeep);
    }

    /** Writes the built-in head. */
    private static void builtIn(int status, Stream stream) {
        BuiltInErrors.BuiltInError error = BuiltInErrors.of(status);
        String reason = error == null ? StatusText.of(status) : error.reason();
        HttpHead head = startHead(stream, status, reason);
        add(head, "content-length", Integer.toString(bodyOf(status).length));
        add(head, "cache-control", "no-cache");
        add(head, "content-type", "text/html");
        // After these two errors, client and proxy may disagree on where the next request starts.
        if (status == 400 || status == 408) {
            add(head, "connection", "close");
        }
    }

    private static byte[] bodyOf(int status) {
        BuiltInErrors.BuiltInError error = BuiltInErrors.of(status);
        return error == null ? NO_BODY : error.body();
    }

    private static PreparedReply raw(Bytes message, int status, Stream stream, boolean mayKeep) {
        RawMessage raw = RawMessage.ofChecked(message);
        HttpHead head = stream.startLocalResponse();
        head.startResponse(raw.minorVersion(), raw.status(), raw.reason());
        stream.metrics().status(status);
        raw.fields().forEach(field -> add(head, field.name(), field.value()));
        return ReplyEncoder.finish(
                        stream, raw.body().toArray(), mayKeep && raw.hasLength() && !raw.close())
                .loggedAs(raw.status(), status);
    }

    private static HttpHead startHead(Stream stream, int status, String reason) {
        HttpHead head = stream.startLocalResponse();
        head.startResponse(1, status, reason);
        stream.metrics().status(status);
        return head;
    }

    private static void add(HttpHead head, String name, String value) {
        // An invalid value, such as a sample with a line break, is omitted to prevent response
        // splitting.
        head.add(ConfiguredNames.field(name), value);
    }

    private static String reason(int code) {
        return code == 302 ? "Found" : StatusText.of(code);
    }
}
