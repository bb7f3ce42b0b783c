package io.aplomb.cache.filter;

import io.aplomb.balancer.routing.cache.BodySource;
import io.aplomb.cache.engine.BodyFilters;
import io.aplomb.cache.engine.Subrequests;
import io.aplomb.cache.esi.EsiParser;
import io.aplomb.cache.esi.EsiPart;
import io.aplomb.cache.policy.BackendFetch;
import io.aplomb.cache.policy.ClientRequest;
import io.aplomb.cache.vcl.Gzip;
import io.aplomb.cache.vcl.Parameters;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.ListValue;
import java.util.List;
import java.util.function.Supplier;
import java.util.zip.Deflater;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@code beresp.do_gzip}, {@code do_gunzip} and {@code do_esi}, and decompresses for
 * clients without gzip.
 */
public final class VclFilters implements BodyFilters {
    private final Supplier<Parameters> parameters;

    public VclFilters(Supplier<Parameters> parameters) {
        this.parameters = parameters;
    }

    @Override
    public BodySource fetched(BackendFetch fetch, BodySource body) {
        HttpHead response = fetch.response;
        if (!parameters.get().gzip() || !isWhole(response) || body.lengthBytes() == 0) {
            return body;
        }
        if (fetch.gunzip && Gzip.isCodingOf(response)) {
            return gunzip(response, body);
        }
        boolean compress = fetch.gzip && !response.contains(FieldName.CONTENT_ENCODING);
        List<String> vary = ListValue.of(response, FieldName.VARY);
        if ((compress || Gzip.isCodingOf(response))
                && vary.stream().noneMatch("Accept-Encoding"::equalsIgnoreCase)) {
            response.set(
                    FieldName.VARY,
                    String.join(", ", vary) + (vary.isEmpty() ? "" : ", ") + "Accept-Encoding");
        }
        return compress ? gzip(response, body, Deflater.DEFAULT_COMPRESSION) : body;
    }

    @Override
    public BodySource delivered(
            ClientRequest request, boolean esi, BodySource body, Subrequests subrequests) {
        HttpHead response = request.response;
        if (!isWhole(response)) {
            return body;
        }
        Parameters current = parameters.get();
        boolean compressed = current.gzip() && Gzip.isCodingOf(response);
        boolean staysCompressed =
                compressed && request.parent == null && Gzip.isAcceptedBy(request.head);
        if (!esi
                || request.skipEsi
                || (!compressed && response.contains(FieldName.CONTENT_ENCODING))) {
            return compressed && !staysCompressed ? gunzip(response, body) : body;
        }
        changed(response);
        BodySource page =
                new EsiBody(
                        compressed ? gunzip(response, body) : body,
                        document -> EsiParser.parse(document, current::hasFeature),
                        include ->
                                request.depth() < current.integer("max_esi_depth")
                                        ? start(include, subrequests)
                                        : null);
        return staysCompressed ? gzip(response, page, Deflater.BEST_SPEED) : page;
    }

    private static @Nullable BodySource start(EsiPart.Include include, Subrequests subrequests) {
        HttpHead head = subrequests.copyOfRequest();
        String host = include.host();
        head.remove(FieldName.ACCEPT_ENCODING);
        boolean valid =
                head.setTarget(include.resolve(head.target()))
                        && (host == null || head.set(FieldName.HOST, host));
        return valid ? subrequests.start(head) : null;
    }

    private static boolean isWhole(HttpHead response) {
        return response.status() != 204 && response.status() != 206 && response.status() != 304;
    }

    private static BodySource gzip(HttpHead response, BodySource body, int level) {
        changed(response);
        response.set(FieldName.CONTENT_ENCODING, "gzip");
        return new GzipBody(body, level);
    }

    private static BodySource gunzip(HttpHead response, BodySource body) {
        changed(response);
        response.remove(FieldName.CONTENT_ENCODING);
        return new GunzipBody(body);
    }

    /** A strong validator stands for exact bytes (RFC 9110 section 8.8.1). */
    private static void changed(HttpHead response) {
        response.remove(FieldName.CONTENT_LENGTH);
        String tag = response.firstValue(FieldName.ETAG);
        if (!tag.isEmpty() && !tag.startsWith("W/")) {
            response.set(FieldName.ETAG, "W/" + tag);
        }
    }
}
