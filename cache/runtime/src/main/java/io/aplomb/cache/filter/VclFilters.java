package io.aplomb.cache.filter;

import io.aplomb.balancer.routing.cache.BodySource;
import io.aplomb.cache.engine.BodyFilters;
import io.aplomb.cache.engine.Subrequest;
import io.aplomb.cache.engine.Subrequests;
import io.aplomb.cache.esi.EsiParser;
import io.aplomb.cache.esi.EsiPart;
import io.aplomb.cache.policy.BackendFetch;
import io.aplomb.cache.policy.ClientRequest;
import io.aplomb.cache.vcl.Filters;
import io.aplomb.cache.vcl.Gzip;
import io.aplomb.cache.vcl.Parameters;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.ListValue;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.Supplier;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@code beresp.do_gzip}, {@code do_gunzip} and {@code do_esi}, and decompresses for
 * clients without gzip.
 */
public final class VclFilters implements BodyFilters {
    /** A longer document is assumed to contain markup. */
    private static final int MAX_INSPECTED_BYTES = 4 << 20;

    private final Supplier<Parameters> parameters;

    public VclFilters(Supplier<Parameters> parameters) {
        this.parameters = parameters;
    }

    @Override
    public BodySource fetched(BackendFetch fetch, BodySource body) {
        HttpHead response = fetch.response;
        Parameters current = parameters.get();
        if (!Filters.isWhole(response) || body.lengthBytes() == 0) {
            return body;
        }
        List<String> filters = Filters.of(fetch, current);
        // ESI markup is parsed on delivery, so a compressed document is stored as it is.
        BodySource result = body;
        for (String filter :
                filters.equals(List.of("gunzip", "esi_gzip")) ? List.of("testgunzip") : filters) {
            result =
                    switch (filter) {
                        case "gunzip" -> gunzip(response, result, -1);
                        case "testgunzip" -> new VerifiedGzipBody(result);
                        case "gzip", "esi_gzip" ->
                                gzip(response, result, current.integer("gzip_level"));
                        default -> result;
                    };
        }
        if (Gzip.isCodingOf(response)) {
            varyOnCoding(response);
        }
        return result;
    }

    @Override
    public boolean hasMarkup(BackendFetch fetch, byte[] body) {
        byte[] document = body;
        if (Gzip.isCodingOf(fetch.response)) {
            try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(body))) {
                document = in.readNBytes(MAX_INSPECTED_BYTES);
            } catch (IOException _) {
                return true;
            }
        }
        return document.length >= MAX_INSPECTED_BYTES
                || !EsiParser.parse(document, parameters.get()::hasFeature)
                        .equals(
                                document.length == 0
                                        ? List.of()
                                        : List.of(new EsiPart.Text(0, document.length)));
    }

    private static void varyOnCoding(HttpHead response) {
        List<String> vary = ListValue.of(response, FieldName.VARY);
        if (vary.stream().noneMatch("Accept-Encoding"::equalsIgnoreCase)) {
            response.set(
                    FieldName.VARY,
                    String.join(", ", vary) + (vary.isEmpty() ? "" : ", ") + "Accept-Encoding");
        }
    }

    @Override
    public BodySource delivered(ClientRequest request, BodySource body, Subrequests subrequests) {
        HttpHead response = request.response;
        if (!Filters.isWhole(response)) {
            return body;
        }
        Parameters current = parameters.get();
        boolean compressed = current.gzip() && Gzip.isCodingOf(response);
        List<String> filters = Filters.of(request, current);
        boolean staysCompressed =
                compressed && request.parent == null && !filters.contains("gunzip");
        if (!request.esi
                || !filters.contains("esi")
                || body.lengthBytes() == 0
                || (!compressed && response.contains(FieldName.CONTENT_ENCODING))) {
            return compressed && !staysCompressed
                    ? gunzip(response, body, gunzippedBytes(request, body))
                    : body;
        }
        changed(response);
        BodySource page =
                new EsiBody(
                        compressed ? gunzip(response, body, -1) : body,
                        document -> EsiParser.parse(document, current::hasFeature),
                        include ->
                                request.depth() < current.integer("max_esi_depth")
                                        ? start(
                                                include,
                                                request.head.target(),
                                                subrequests,
                                                current)
                                        : null);
        return staysCompressed ? gzip(response, page, Deflater.BEST_SPEED) : page;
    }

    private static @Nullable BodySource start(
            EsiPart.Include include, String base, Subrequests subrequests, Parameters parameters) {
        HttpHead head = subrequests.copyOfRequest();
        String host = include.host();
        head.remove(FieldName.ACCEPT_ENCODING);
        boolean valid =
                head.setTarget(include.resolve(base))
                        && (host == null || head.set(FieldName.HOST, host));
        if (!valid) {
            return null;
        }
        Subrequest response = subrequests.start(head);
        return !parameters.hasFeature("esi_include_onerror") || include.continuesOnError()
                ? new TolerantBody(response)
                : response;
    }

    private static BodySource gzip(HttpHead response, BodySource body, int level) {
        changed(response);
        response.set(FieldName.CONTENT_ENCODING, "gzip");
        return new GzipBody(body, level);
    }

    private static long gunzippedBytes(ClientRequest request, BodySource body) {
        return body.lengthBytes() == 0
                ? 0
                : request.object == null ? -1 : request.object.gunzippedBytes();
    }

    private static BodySource gunzip(HttpHead response, BodySource body, long lengthBytes) {
        changed(response);
        response.remove(FieldName.CONTENT_ENCODING);
        return new GunzipBody(body, lengthBytes);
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
