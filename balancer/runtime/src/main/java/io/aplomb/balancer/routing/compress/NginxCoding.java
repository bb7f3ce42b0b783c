package io.aplomb.balancer.routing.compress;

import io.aplomb.balancer.expr.value.CompiledRegex;
import io.aplomb.balancer.model.Compression.Algorithm;
import io.aplomb.balancer.model.NginxGzip;
import io.aplomb.balancer.model.NginxScope;
import io.aplomb.balancer.routing.stream.NginxRequest;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.base.regex.RegexEngine;
import io.aplomb.http.BodyKind;
import io.aplomb.http.FieldName;
import io.aplomb.http.Framing;
import io.aplomb.http.HttpHead;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The choice of a response's content coding under an nginx configuration. */
final class NginxCoding {
    private static final Pattern ACCEPTS_GZIP =
            Pattern.compile("(?i)(?:^|[, ])gzip *+(?:$|,|; *+q=(?:1|0\\.0*+[1-9]))");
    static final FieldName ACCEPT_RANGES = FieldName.of("accept-ranges");

    private NginxCoding() {}

    /**
     * Returns the coding, or null to forward the body as it is. A body that ends with its
     * connection gets the identity coding, whose chunks let the client's connection stay open.
     */
    static @Nullable Algorithm choose(
            HttpHead response, BodyKind framing, Stream stream, NginxRequest nginx) {
        NginxScope scope = nginx.scope();
        HttpHead request = stream.requestBuffer();
        boolean http2 = request.majorVersion() == 2;
        if (framing == BodyKind.NONE || framing == BodyKind.TUNNEL) {
            return null;
        }
        NginxGzip gzip = scope.gzip();
        if (gzip != null
                && (request.minorVersion() > 0 || gzip.http10())
                && gzip.appliesTo(response)
                && ACCEPTS_GZIP.matcher(nginx.acceptedCodings()).find()
                && (!nginx.isProxied()
                        || gzip.allowsProxied(
                                request,
                                response,
                                TimeUnit.MICROSECONDS.toSeconds(stream.wallClockUs())))
                && !isDisabled(gzip, request)) {
            return Algorithm.GZIP;
        }
        return framing == BodyKind.UNTIL_CLOSE && !http2 && allowsChunks(request, nginx)
                ? Algorithm.IDENTITY
                : null;
    }

    /**
     * Returns whether a body of unknown length is sent in chunks, or else ends with the connection.
     */
    static boolean allowsChunks(HttpHead request, NginxRequest nginx) {
        return request.majorVersion() == 2
                || (request.minorVersion() > 0 && nginx.scope().client().chunks());
    }

    private static boolean isDisabled(NginxGzip gzip, HttpHead request) {
        try {
            for (CompiledRegex agents : gzip.disabledAgents()) {
                if (agents.find(request.firstValue(FieldName.USER_AGENT)) != null) {
                    return true;
                }
            }
            return false;
        } catch (RegexEngine.LimitException _) {
            return true;
        }
    }

    /**
     * Rewrites the head for the coding. Returns false, with nothing changed, if it has no space.
     */
    static boolean rewrite(HttpHead head, Algorithm algorithm, boolean chunked) {
        if (algorithm == Algorithm.GZIP) {
            if (!head.add(FieldName.CONTENT_ENCODING, algorithm.coding())) {
                return false;
            }
            head.remove(ACCEPT_RANGES);
            if (!CompressibleResponse.weaken(head)) {
                head.remove(FieldName.ETAG);
            }
        }
        head.remove(FieldName.CONTENT_LENGTH);
        Framing.restore(head, FieldName.TRANSFER_ENCODING, chunked ? "chunked" : "");
        return true;
    }
}
