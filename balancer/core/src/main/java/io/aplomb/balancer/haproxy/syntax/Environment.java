package io.aplomb.balancer.haproxy.syntax;

import io.aplomb.balancer.expr.value.ByteStrings;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Environment variables and the current position during parsing. Values are stored as byte strings,
 * like the text into which they expand, and converted from and to Unicode at the boundary. Not
 * thread-safe.
 */
final class Environment {

    private final Map<String, String> variables;
    private String file = "";
    private int line;
    private String section = "";

    Environment(Map<String, String> initial) {
        variables = new HashMap<>(initial);
        variables.replaceAll((_, value) -> ByteStrings.encodeUtf8(value));
    }

    void at(String fileName, int lineNumber) {
        file = ByteStrings.encodeUtf8(fileName);
        line = lineNumber;
    }

    void inSection(String nameOrKind) {
        section = nameOrKind;
    }

    boolean isDefined(String name) {
        return variables.containsKey(name);
    }

    @Nullable String get(String name) {
        return variables.get(name);
    }

    /**
     * Returns a pseudo-variable ({@code .FILE}, {@code .LINE} or {@code .SECTION}; manual section
     * 2.3), or null if it is unknown.
     */
    @Nullable String pseudo(String name) {
        return switch (name) {
            case ".FILE" -> file;
            case ".LINE" -> Integer.toString(line);
            case ".SECTION" -> section;
            default -> null;
        };
    }

    void set(String name, String value) {
        variables.put(name, value);
    }

    void setIfAbsent(String name, String value) {
        variables.putIfAbsent(name, value);
    }

    void unset(String name) {
        variables.remove(name);
    }

    void retainOnly(Set<String> names) {
        variables.keySet().retainAll(names);
    }

    Map<String, String> snapshot() {
        Map<String, String> unicode = new HashMap<>(variables);
        unicode.replaceAll((_, value) -> ByteStrings.decodeUtf8(value));
        return Map.copyOf(unicode);
    }
}
