package io.aplomb.console.api;

import io.aplomb.base.Check;
import io.aplomb.console.access.Caller;
import io.aplomb.console.http.HttpStatusException;
import io.aplomb.console.http.Request;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An authorized and parsed API request.
 *
 * @param caller empty for an anonymous call to a public operation
 * @param names the path parameters, by placeholder name
 * @param queries the query parameters
 * @param body null if the operation takes none
 */
record ApiCall(
        Request request,
        Optional<Caller> caller,
        Map<String, String> names,
        Map<String, String> queries,
        @Nullable Record body) {

    /** Returns the value of a path parameter. */
    String name(String placeholder) {
        String name = names.get(placeholder);
        if (name == null) {
            throw new IllegalStateException("the path has no {" + placeholder + "}");
        }
        return name;
    }

    /** Returns the caller's name for histories; empty if anonymous. */
    String author() {
        return caller.map(Caller::name).orElse("");
    }

    /** Returns the parsed request body. */
    <T extends Record> T body(Class<T> type) {
        return type.cast(Check.present(body, "the operation's body"));
    }

    /** Returns a query parameter that must be a positive integer, capped at the limit. */
    int number(String query, int defaultValue, int limit) throws HttpStatusException {
        String text = queries.get(query);
        if (text == null) {
            return defaultValue;
        }
        try {
            int number = Integer.parseInt(text);
            if (number >= 1) {
                return Math.min(number, limit);
            }
        } catch (NumberFormatException none) {
            // Reported below.
        }
        throw new HttpStatusException(
                HttpStatusException.BAD_REQUEST,
                query + " must be a positive integer, not '" + text + "'.",
                "");
    }

    /** Returns a query parameter that is a time span. */
    Duration time(String query, Duration defaultValue) throws HttpStatusException {
        String text = queries.get(query);
        return text == null ? defaultValue : TimeSpans.read(query, text);
    }
}
