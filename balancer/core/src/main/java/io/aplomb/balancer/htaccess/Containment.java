package io.aplomb.balancer.htaccess;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A directive that keeps a browser from running an uploaded page as a page of the site.
 *
 * @param value empty to remove the field
 * @param action that of {@code Header}, which says what becomes of an earlier value
 */
record Containment(Visit.Test applies, String field, String value, String action) {
    private static final String TYPE = "Content-Type";

    /** Stands for the type of {@code AddType}, which one of {@code ForceType} overrides. */
    private static final String ADDED_TYPE = "";

    private static final List<String> FIELDS =
            List.of("Content-Security-Policy", "Content-Disposition");

    private static final Set<String> INERT_TYPES = Set.of("text/plain", "application/octet-stream");

    /** Reads {@code Header}, {@code ForceType} or {@code AddType}. */
    static Optional<Containment> read(Line line) {
        String named = line.keyword(0).replaceFirst("\\s*;.*", "");
        String type = INERT_TYPES.contains(named) ? named : "";
        return switch (line.key()) {
            case "forcetype" -> Optional.of(new Containment(_ -> true, TYPE, type, "set"));
            case "addtype" -> Optional.of(new Containment(endsWith(line), ADDED_TYPE, type, "set"));
            default -> header(line);
        };
    }

    private static Visit.Test endsWith(Line line) {
        List<String> extensions =
                line.from(1).stream()
                        .map(each -> each.toLowerCase(Locale.ROOT).replaceFirst("^[.]?", "."))
                        .toList();
        return visit ->
                extensions.stream().anyMatch(visit.file().toLowerCase(Locale.ROOT)::endsWith);
    }

    private static Optional<Containment> header(Line line) {
        int at = line.keyword(0).matches("always|onsuccess") ? 1 : 0;
        String action = line.keyword(at);
        boolean removes = action.equals("unset");
        String value = removes ? "" : line.argument(at + 2);
        String condition = line.argument(at + (removes ? 2 : 3));
        if (!action.matches("set|setifempty|add|append|merge|unset")
                || !value.matches("(?!expr=)[ -~&&[^%]]*")
                || !condition.matches("|early|env=.+")) {
            return Optional.empty();
        }
        String variable = condition.replaceFirst("env=!?", "");
        Visit.Test applies =
                visit ->
                        !condition.startsWith("env=")
                                || visit.environment().containsKey(variable)
                                        != condition.startsWith("env=!");
        String name = line.argument(at + 1).replaceFirst(":\\z", "");
        return FIELDS.stream()
                .filter(name::equalsIgnoreCase)
                .findFirst()
                .map(field -> new Containment(applies, field, value, action));
    }

    private String after(String old) {
        return switch (old.isEmpty() ? "set" : action) {
            case "setifempty" -> old;
            case "add", "append", "merge" -> old + ", " + value;
            default -> value;
        };
    }

    /** Returns the fields of the response. Only a file that is sent as it is gets any. */
    static Map<String, String> fields(List<Containment> directives, Visit visit)
            throws RuleException {
        if (directives.isEmpty()
                || visit.file().endsWith(".php")
                || !visit.pathInfo().isEmpty()
                || !visit.tree().kind(visit.file()).isFile()) {
            return Map.of();
        }
        Map<String, String> fields = new TreeMap<>();
        for (Containment each : directives) {
            if (each.applies.holds(visit)) {
                fields.put(each.field, each.after(fields.getOrDefault(each.field, "")));
            }
        }
        fields.values().removeIf(String::isEmpty);
        Optional.ofNullable(fields.remove(ADDED_TYPE))
                .ifPresent(type -> fields.putIfAbsent(TYPE, type));
        return Collections.unmodifiableMap(fields);
    }
}
