package io.aplomb.cache.varnishd;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One management command.
 *
 * @param line its name and all that follows
 * @param flags the options, such as {@code -j}
 * @param arguments the other arguments
 */
record Call(List<String> line, Set<String> flags, List<String> arguments, long nowMs) {
    private static final Gson GSON =
            new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();

    String argument(int index) {
        return arguments.get(index);
    }

    String argumentOr(int index, String fallback) {
        return index < arguments.size() ? arguments.get(index) : fallback;
    }

    boolean wantsJson() {
        return flags.contains("-j");
    }

    /** Returns a response in the JSON form of varnish-cli(7). */
    String json(int version, List<?> elements) {
        String command = line.stream().map(GSON::toJson).collect(Collectors.joining(", "));
        return "[ %d, [%s], %s".formatted(version, command, seconds(nowMs))
                + elements.stream()
                        .map(element -> ",\n" + GSON.toJson(element))
                        .collect(Collectors.joining())
                + "\n]\n";
    }

    /**
     * Returns a JSON object with the members in the given order, from alternating names and values.
     */
    static Map<String, Object> object(Object... members) {
        Map<String, Object> object = new LinkedHashMap<>();
        for (int i = 0; i < members.length; i += 2) {
            object.put((String) members[i], members[i + 1]);
        }
        return object;
    }

    static BigDecimal seconds(long timeMs) {
        return BigDecimal.valueOf(timeMs, 3);
    }
}
