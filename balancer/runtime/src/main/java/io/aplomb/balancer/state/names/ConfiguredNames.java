package io.aplomb.balancer.state.names;

import io.aplomb.balancer.expr.facts.VariableName;
import io.aplomb.http.FieldName;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Cache of the parsed field and variable names of a configuration. Field names are lower-cased, as
 * HAProxy sends them. Only configured names may be passed in, which bounds the cache. Thread-safe.
 */
public final class ConfiguredNames {

    private static final Map<String, FieldName> FIELDS = new ConcurrentHashMap<>();
    private static final Map<String, VariableName> VARIABLES = new ConcurrentHashMap<>();

    private ConfiguredNames() {}

    /**
     * Returns the field name in lower case.
     *
     * @throws IllegalArgumentException if the name is not a token
     */
    public static FieldName field(String name) {
        FieldName known = FIELDS.get(name);
        return known != null
                ? known
                : FIELDS.computeIfAbsent(name, text -> FieldName.of(text.toLowerCase(Locale.ROOT)));
    }

    /** Returns the parsed variable name, or null if it is invalid. */
    public static @Nullable VariableName variable(String name) {
        VariableName known = VARIABLES.get(name);
        if (known != null) {
            return known;
        }
        VariableName parsed = VariableName.parse(name);
        if (parsed != null) {
            VARIABLES.put(name, parsed);
        }
        return parsed;
    }
}
