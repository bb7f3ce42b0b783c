package io.aplomb.cache.vcl;

import io.aplomb.cache.policy.BackendFetch;
import io.aplomb.cache.policy.ClientRequest;
import io.aplomb.cache.rules.ByteRange;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The lists of body filters: {@code beresp.filters} and {@code resp.filters} of vcl-var(7). */
public final class Filters {
    private static final Set<String> OF_FETCH =
            Set.of("gzip", "gunzip", "testgunzip", "esi", "esi_gzip");
    private static final Set<String> OF_DELIVERY = Set.of("esi", "gunzip", "range");

    private Filters() {}

    /** Returns the filters for a fetched body: those that VCL set, or else the default ones. */
    public static List<String> of(BackendFetch fetch, Parameters parameters) {
        if (fetch.filters != null) {
            return fetch.filters;
        }
        List<String> filters = new ArrayList<>(2);
        if (!isWhole(fetch.response) || fetch.response.contentLength() == 0) {
            return filters;
        }
        boolean compressed = parameters.gzip() && Gzip.isCodingOf(fetch.response);
        boolean plain = !fetch.response.contains(FieldName.CONTENT_ENCODING);
        boolean compress = parameters.gzip() && fetch.gzip && plain;
        if (compressed && (fetch.gunzip || fetch.esi)) {
            filters.add("gunzip");
        }
        if (fetch.esi) {
            filters.add(compress || (compressed && !fetch.gunzip) ? "esi_gzip" : "esi");
        } else if (compress) {
            filters.add("gzip");
        } else if (compressed && !fetch.gunzip) {
            filters.add("testgunzip");
        }
        return filters;
    }

    /** Returns the filters for a delivered body: those that VCL set, or else the default ones. */
    public static List<String> of(ClientRequest request, Parameters parameters) {
        if (request.filters != null) {
            return request.filters;
        }
        List<String> filters = new ArrayList<>();
        if (request.esi && !request.skipEsi) {
            filters.add("esi");
        }
        if (parameters.gzip()
                && Gzip.isCodingOf(request.response)
                && !Gzip.isAcceptedBy(request.head)) {
            filters.add("gunzip");
        }
        if (!request.ignoreRange
                && request.response.status() == 200
                && request.head.contains(ByteRange.RANGE)) {
            filters.add("range");
        }
        return filters;
    }

    /** Returns whether a response has the complete representation as its body. */
    public static boolean isWhole(HttpHead response) {
        return response.status() != 204 && response.status() != 206 && response.status() != 304;
    }

    /** Returns a list as varnishd writes it, with a space before each name. */
    static String text(List<String> filters) {
        return filters.stream().map(name -> " " + name).collect(Collectors.joining());
    }

    static void setForFetch(Task task, String text) {
        task.fetch().shared.filters = split(text);
    }

    static void setForDelivery(Task task, String text) {
        List<String> filters = split(text);
        if (!OF_DELIVERY.containsAll(filters)) {
            throw new VclFailure(
                    "resp.filters: the filters are esi, gunzip and range, not '" + text + "'");
        }
        task.client().shared.filters = filters;
        task.client().shared.ignoreRange = !filters.contains("range");
    }

    /**
     * Applies a list that VCL set to the flags of the fetch. Returns false if a filter is unknown.
     */
    static boolean prepareFetch(FetchTask task) {
        List<String> filters = task.shared.filters;
        if (filters == null) {
            return true;
        }
        if (!OF_FETCH.containsAll(filters)) {
            task.host().warn("beresp.filters: a filter in " + filters + " is unknown");
            return false;
        }
        task.shared.esi = filters.contains("esi") || filters.contains("esi_gzip");
        return true;
    }

    /** Returns the fetch, for the use of a flag such as {@code beresp.do_gzip}. */
    static BackendFetch fetchFlags(Task task) {
        if (task.fetch().shared.filters != null) {
            throw new VclFailure(
                    "beresp.do_esi, do_gzip and do_gunzip cannot be used after beresp.filters is set");
        }
        return task.fetch().shared;
    }

    /** Returns the request, for the use of {@code resp.do_esi}. */
    static ClientRequest deliveryFlags(Task task) {
        if (task.client().shared.filters != null) {
            throw new VclFailure("resp.do_esi cannot be used after resp.filters is set");
        }
        return task.client().shared;
    }

    private static List<String> split(String text) {
        return text.isBlank() ? List.of() : List.of(text.strip().split("\\s+"));
    }
}
