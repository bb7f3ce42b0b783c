package io.aplomb.balancer.routing.reply;

import io.aplomb.balancer.expr.facts.CopiedPayload;
import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.expr.value.ByteStrings;
import io.aplomb.balancer.routing.rules.ResponsePhases;
import io.aplomb.balancer.routing.stream.NginxRequest;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.names.ConfiguredNames;
import io.aplomb.base.Check;
import io.aplomb.http.BodyKind;
import io.aplomb.http.FieldName;
import io.aplomb.http.Framing;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Map;

/** Encoder of locally generated responses. */
final class ReplyEncoder {

    private ReplyEncoder() {}

    static byte[] render(LogFormat format, Stream stream) {
        StringBuilder out = new StringBuilder();
        format.render(stream, out);
        return ByteStrings.of(out.toString());
    }

    /**
     * Runs the http-after-response rules, sets the Connection field and encodes the response. The
     * body is omitted for a HEAD request.
     */
    static PreparedReply finish(Stream stream, byte[] body, boolean keep) {
        HttpHead head = Check.present(stream.responseHead(), "response head");
        HttpHead request = stream.requestHead();
        Map.Entry<String, String> challenge = stream.ruleState().challenge();
        if (challenge != null) {
            head.set(ConfiguredNames.field(challenge.getKey()), challenge.getValue());
        }
        stream.responseBody(new CopiedPayload(body, true, body.length));
        String length = head.firstValue(FieldName.CONTENT_LENGTH);
        String coding = head.firstValue(FieldName.TRANSFER_ENCODING);
        if (!stream.ruleState().hasAfterResponseFailed() && !ResponsePhases.afterResponse(stream)) {
            stream.ruleState().afterResponseFailed();
            return Replies.error(500, stream, keep);
        }
        Framing.restore(head, FieldName.CONTENT_LENGTH, length);
        Framing.restore(head, FieldName.TRANSFER_ENCODING, coding);
        stream.metrics().countHead(head);
        boolean keepAlive = keep && !closes(head) && head.status() != 101;
        boolean http10Request = request != null && request.minorVersion() == 0;
        if (!keepAlive && head.minorVersion() > 0 && head.status() != 101) {
            head.set(ConfiguredNames.field("connection"), "close");
        } else if (keepAlive && (head.minorVersion() == 0 || http10Request)) {
            head.set(ConfiguredNames.field("connection"), "keep-alive");
        }
        NginxRequest nginx = stream.nginx();
        if (nginx != null && keepAlive) {
            nginx.announceKeepAlive(head);
        }
        if (head.status() < 200 || head.status() == 204) {
            head.remove(FieldName.CONTENT_LENGTH);
        }
        if (stream.frontendConfig().http().adjustsCaseForClient()) {
            head.adjustNameCase(stream.proxies().config().global().tuning().http1().fieldCase());
        }
        boolean withBody =
                Framing.ofResponse(head, request == null ? HttpMethod.OTHER : stream.clientMethod())
                        != BodyKind.NONE;
        ByteBuf out = Unpooled.buffer(head.encodedBytes() + body.length);
        head.encodeTo(out);

        if (withBody) {
            out.writeBytes(body);
            stream.metrics().count(body.length);
        }
        byte[] bytes = new byte[out.readableBytes()];
        out.readBytes(bytes);
        return new PreparedReply(bytes, head.status(), !keepAlive);
    }

    private static boolean closes(HttpHead head) {
        return head.firstValue(FieldName.CONNECTION).equalsIgnoreCase("close");
    }
}
