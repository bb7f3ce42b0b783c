package io.aplomb.http.caching;

import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Immutable copy of the request fields on which responses may vary (RFC 9111 section 4.1).
 *
 * @param acceptedCodings Accept-Encoding, normalized to a bit set
 * @param values the lines of each other field on which the cache can vary
 */
public record SelectingFields(int acceptedCodings, Map<FieldName, List<String>> values) {

    /** Selects only responses that do not vary. */
    public static final SelectingFields NONE = new SelectingFields(0, Map.of());

    public SelectingFields {
        values = Map.copyOf(values);
    }

    /** Copies Accept-Encoding and the named fields. */
    public static SelectingFields of(HttpHead request, List<FieldName> names) {
        Map<FieldName, List<String>> values = new HashMap<>();
        for (FieldName name : names) {
            List<String> lines = new ArrayList<>();
            for (int i = request.indexOf(name); i >= 0; i = request.indexOf(name, i + 1)) {
                lines.add(request.value(i));
            }
            values.put(name, List.copyOf(lines));
        }
        return new SelectingFields(Codings.accepted(request), values);
    }
}
