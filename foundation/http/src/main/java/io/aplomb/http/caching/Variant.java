package io.aplomb.http.caching;

import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.ListValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The secondary key of a stored response: which requests for its URI it answers (RFC 9111 section
 * 4.1).
 *
 * @param codings the set that a request has to accept, empty unless it varies on Accept-Encoding
 * @param values what a request has to say in the other fields that Vary names
 */
public record Variant(int codings, Map<FieldName, List<String>> values) {

    public Variant {
        values = Map.copyOf(values);
    }

    /** Of the response to a request; empty if it varies on something that is not known. */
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

    /** What it keeps of the request. */
    public int sizeBytes() {
        return values.values().stream().flatMap(List::stream).mapToInt(String::length).sum();
    }
}
