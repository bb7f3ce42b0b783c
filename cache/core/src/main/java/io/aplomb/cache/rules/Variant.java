package io.aplomb.cache.rules;

import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.ListValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Secondary cache key, which selects the requests for a URI that a stored response satisfies (RFC
 * 9111 section 4.1).
 *
 * @param codings the content codings that a request must accept, or 0 if they are not compared
 * @param values the normalized value that a request must have in each other field named by Vary; an
 *     absent field is an empty list
 */
public record Variant(int codings, Map<FieldName, List<String>> values) {
    /** The variant of a response without Vary. */
    public static final Variant ANY = new Variant(0, Map.of());

    /** Heap used by an entry of {@link #values} besides its text. */
    private static final int VALUE_OVERHEAD_BYTES = 256;

    public Variant {
        values = Map.copyOf(values);
    }

    /**
     * Returns the variant of a response, or empty if no request can match it.
     *
     * @param byCoding whether a response that varies on Accept-Encoding matches every request that
     *     accepts its coding, instead of only those with the same field value
     */
    public static Optional<Variant> of(HttpHead response, HttpHead request, boolean byCoding) {
        int codings = 0;
        Map<FieldName, List<String>> values = new HashMap<>();
        for (String element : ListValue.of(response, FieldName.VARY)) {
            if (element.equals("*") || !FieldName.isValid(element)) {
                return Optional.empty();
            }
            FieldName name = FieldName.of(element);
            if (byCoding
                    && name.equals(FieldName.ACCEPT_ENCODING)
                    && isComparable(response, request)) {
                codings = Codings.applied(response);
            } else {
                values.put(name, normalized(request, name));
            }
        }
        return Optional.of(codings == 0 && values.isEmpty() ? ANY : new Variant(codings, values));
    }

    public boolean matches(HttpHead request) {
        if (codings != 0 && (codings & ~Codings.accepted(request)) != 0) {
            return false;
        }
        for (Map.Entry<FieldName, List<String>> required : values.entrySet()) {
            if (!required.getValue().equals(normalized(request, required.getKey()))) {
                return false;
            }
        }
        return true;
    }

    /** Returns an estimate of the heap that this variant uses. */
    public int heapBytes() {
        return values.size() * VALUE_OVERHEAD_BYTES
                + values.values().stream().flatMap(List::stream).mapToInt(String::length).sum();
    }

    private static boolean isComparable(HttpHead response, HttpHead request) {
        int applied = Codings.applied(response);
        return (applied & Codings.UNKNOWN) == 0 && (applied & ~Codings.accepted(request)) == 0;
    }

    /** Combines the lines of a field and removes the white space around its commas. */
    private static List<String> normalized(HttpHead request, FieldName name) {
        return request.contains(name)
                ? List.of(String.join(",", ListValue.of(request, name)))
                : List.of();
    }
}
