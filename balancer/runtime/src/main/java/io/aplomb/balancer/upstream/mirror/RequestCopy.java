package io.aplomb.balancer.upstream.mirror;

import io.aplomb.balancer.listener.SessionContext;
import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.routing.rules.HttpRules;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Counter;
import io.aplomb.http.Compliance;
import io.aplomb.http.FieldName;
import io.aplomb.http.Framing;
import io.aplomb.http.HeadParser;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects a request while it passes to its own server, and has it delivered once it is whole.
 * Holds one of the target's places for copies until {@link #drop}, or the end of the delivery. On
 * the request's loop.
 */
public final class RequestCopy {
    private final SessionContext session;
    private final BackendRuntime target;
    private final Stream stream;
    private final HttpHead head;
    private final int maxBodyBytes;
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();

    private RequestCopy(SessionContext session, BackendRuntime target, int maxBodyBytes) {
        this.session = session;
        this.target = target;
        this.maxBodyBytes = maxBodyBytes;
        this.head = new HttpHead(session.headLimits());
        this.stream = new Stream(session.world(), head, new HttpHead(session.headLimits()));
    }

    /**
     * Begins the copies that rules ask for, but for those beyond their bounds.
     *
     * @param request in the form its own server gets
     * @return those that wait for the body; may be changed unless it is empty
     */
    public static List<RequestCopy> begin(
            SessionContext session, Stream original, HttpHead request) {
        List<HttpAction.Mirror> rules = original.ruleState().mirrors();
        if (rules.isEmpty()) {
            return List.of();
        }
        List<RequestCopy> waiting = new ArrayList<>();
        for (HttpAction.Mirror rule : rules) {
            RequestCopy copy = begin(rule, session, original, request);
            if (copy != null && rule.withBody()) {
                waiting.add(copy);
            } else if (copy != null) {
                copy.send();
            }
        }
        return waiting;
    }

    private static @Nullable RequestCopy begin(
            HttpAction.Mirror rule, SessionContext session, Stream original, HttpHead request) {
        BackendRuntime target = original.proxies().backend(rule.backend());
        if (target == null) {
            return null;
        }
        target.counters().increment(session.loop().index(), Counter.COPIES);
        boolean tunnel =
                request.contains(FieldName.UPGRADE) || request.methodToken() == HttpMethod.CONNECT;
        if (tunnel
                || (rule.withBody() && request.contentLength() > rule.maxBodyBytes())
                || !target.safeguards().copies().tryIncrement(rule.maxCopies())) {
            target.counters().increment(session.loop().index(), Counter.COPIES_DROPPED);
            return null;
        }
        RequestCopy copy = new RequestCopy(session, target, rule.maxBodyBytes());
        if (copy.takeHead(original, request, rule.withBody())) {
            return copy;
        }
        copy.drop();
        return null;
    }

    /** False when rules made it too long, or those of the target do not let it pass. */
    private boolean takeHead(Stream original, HttpHead request, boolean withBody) {
        stream.open(original.entrance());
        stream.client().copy(original.client());
        stream.variables().copyTransaction(original.variables());
        stream.backend(target);
        if (!readHead(request) || (!withBody && !announceNoBody())) {
            return false;
        }
        stream.requestArrived();
        stream.tables().requestArrived();
        if (request.majorVersion() == 2) {
            head.useOriginForm();
        }
        head.remove(FieldName.EXPECT);
        boolean passes =
                HttpRules.runRequest(target.config().rules().httpRequest(), target.config(), stream)
                        .goesOn();
        Framing.restoreFields(head);
        return passes && head.set(FieldName.CONNECTION, "close");
    }

    private boolean readHead(HttpHead from) {
        ByteBuf text = session.loop().allocator().heapBuffer(from.encodedBytes());
        try {
            from.encodeTo(text);
            return HeadParser.ofRequests(session.headLimits(), Compliance.RELAXED).parse(text, head)
                    == HeadParser.Result.COMPLETE;
        } finally {
            text.release();
        }
    }

    /** A head keeps the framing that it was parsed with, so it is parsed again. */
    private boolean announceNoBody() {
        head.remove(FieldName.TRANSFER_ENCODING);
        head.remove(FieldName.CONTENT_LENGTH);
        return readHead(head);
    }

    /** Copies a piece of the body with its framing; false when there is no room for it. */
    public boolean add(ByteBuf piece) {
        if (piece.readableBytes() > maxBodyBytes - body.size()) {
            return false;
        }
        body.writeBytes(ByteBufUtil.getBytes(piece));
        return true;
    }

    /**
     * The request is whole. Its copy leaves in a task of its own, so that no failure reaches the
     * original.
     */
    public void send() {
        session.loop().execute(new Delivery(session, target, stream, body.toByteArray())::begin);
    }

    /** The request will not be whole. */
    public void drop() {
        target.counters().increment(session.loop().index(), Counter.COPIES_DROPPED);
        target.safeguards().copies().decrement();
        stream.close();
    }
}
