package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.model.NginxScope;
import io.aplomb.balancer.routing.stream.NginxRequest;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.base.Check;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import io.aplomb.http.Violation;
import io.netty.buffer.ByteBuf;
import java.util.EnumSet;

/** nginx's limits on request heads, and its choices of version and framing. */
final class NginxHeads {
    private static final int BAD_REQUEST = 400;
    private static final int NOT_ALLOWED = 405;
    private static final int URI_TOO_LONG = 414;
    private static final int NOT_IMPLEMENTED = 501;
    private static final int VERSION_NOT_SUPPORTED = 505;

    /** The length of {@code " HTTP/1."}. */
    private static final int BEFORE_MINOR_VERSION = 8;

    /** Spaces, the version and the line end of a request line. */
    private static final int REQUEST_LINE_EXTRA_BYTES = 12;

    /**
     * The violations of {@link Compliance#RELAXED} that nginx accepts too, and that leave the
     * framing unambiguous.
     */
    private static final long ACCEPTED =
            EnumSet.of(
                            Violation.REQUEST_LINE_EXTRA_SPACE,
                            Violation.TARGET_NON_ASCII,
                            Violation.TARGET_FRAGMENT,
                            Violation.AUTHORITY_DIFFERS_FROM_HOST,
                            Violation.BARE_LF,
                            Violation.FIELD_NAME_INVALID,
                            Violation.FIELD_VALUE_CONTROL_CHARACTER)
                    .stream()
                    .mapToLong(Violation::bit)
                    .sum();

    private NginxHeads() {}

    /** Returns the status with which to reject a parsed request, or normalizes it and returns 0. */
    static int refusal(HttpHead request, NginxScope.Client limits) {
        if ((request.toleratedViolations() & ~ACCEPTED) != 0) {
            return BAD_REQUEST;
        }
        if (request.method().length() + request.targetLength() + REQUEST_LINE_EXTRA_BYTES
                > limits.lineBytes()) {
            return URI_TOO_LONG;
        }
        for (int i = 0; i < request.fieldCount(); i++) {
            if (request.nameLength(i) + request.valueLength(i) + ": \r\n".length()
                    > limits.lineBytes()) {
                return BAD_REQUEST;
            }
        }
        if (request.methodToken() == HttpMethod.CONNECT) {
            return NOT_ALLOWED;
        }
        return request.toleratedViolations() == 0 || normalize(request) ? 0 : BAD_REQUEST;
    }

    /**
     * Removes what the rules and a server could read differently. Returns false if there is no
     * space.
     */
    private static boolean normalize(HttpHead request) {
        for (int i = request.fieldCount() - 1; i >= 0; i--) {
            if (!FieldName.isValid(request.name(i))) {
                request.removeAt(i);
            }
        }
        return (!request.tolerated(Violation.TARGET_FRAGMENT)
                        || request.setTarget(request.target().split("#", 2)[0]))
                && (!request.tolerated(Violation.AUTHORITY_DIFFERS_FROM_HOST)
                        || request.set(FieldName.HOST, request.authority()));
    }

    /** Returns the status for a request that cannot be parsed. */
    static int refusal(Violation violation, HttpHead partial) {
        return switch (violation) {
            case HEAD_TOO_LARGE -> partial.targetLength() == 0 ? URI_TOO_LONG : BAD_REQUEST;
            case TRANSFER_ENCODING_NOT_CHUNKED_LAST, TRANSFER_CODING_UNSUPPORTED -> NOT_IMPLEMENTED;
            case HTTP2_PREFACE, VERSION_UNSUPPORTED -> VERSION_NOT_SUPPORTED;
            default -> BAD_REQUEST;
        };
    }

    /** Applies {@code proxy_http_version} to an encoded head. A chunked body needs HTTP/1.1. */
    static void setVersion(ByteBuf encoded, HttpHead head, Stream stream) {
        NginxRequest nginx = Check.present(stream.nginx(), "nginx request");
        boolean http10 = nginx.scope().upstream().http10() && !head.isChunked();
        if (http10) {
            encoded.setByte(
                    encoded.readerIndex()
                            + head.method().length()
                            + 1
                            + head.targetLength()
                            + BEFORE_MINOR_VERSION,
                    '0');
        }
    }

    /** Returns whether {@code chunked_transfer_encoding off} applies. */
    static boolean forbidsChunks(Stream stream) {
        NginxRequest nginx = stream.nginx();
        return nginx != null
                && !nginx.scope().client().chunks()
                && stream.client().httpMajorVersion() != 2;
    }
}
