package io.aplomb.http.caching;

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
 * @param codings the codings that a request must accept; empty unless the response varies on
 *     Accept-Encoding
 * @param values the values that a request must have in the other fields named by Vary
 */
public record Variant(int codings, Map<FieldName, List<String>> values) {

    public Variant {
        values = Map.copyOf(values);
    }

    /**
     * Returns the variant of a response, or empty if it varies on an unsupported field or coding.
     */
    public static Optional<Variant> of(HttpHead response, SelectingFields request) {
        int codings = 0;
        Map<FieldName, List<String>> values = new HashMap<>();
        for (String element : ListValue.of(response, FieldName.VARY)) {
            if (!FieldName.isValid(element)) {
                return Optional.empty();
            }
            FieldName name = FieldName.of(element);
            List<String> lines = request.values().get(name);
            if (name.equals(FieldName.ACCEPT_ENCODING) && request.acceptedCodings() != 0) {
                codings = Codings.applied(response);
            } else if (lines != null) {
                values.put(name, lines);
            } else {
                return Optional.empty();
            }
        }
        return (codings & Codings.UNKNOWN) == 0
                ? Optional.of(new Variant(codings, values))
                : Optional.empty();
    }

    public boolean matches(SelectingFields request) {
        return (codings & ~request.acceptedCodings()) == 0
                && request.values().entrySet().containsAll(values.entrySet());
    }

    /** Returns the size of the stored request values. */
    public int sizeBytes() {
        return values.values().stream().flatMap(List::stream).mapToInt(String::length).sum();
    }
}
