package io.aplomb.platform.init.compose;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import io.aplomb.platform.init.EnvFile;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The substitution of variables, by the section "Interpolation" of the Compose specification. A
 * secret is replaced by its {@linkplain Marks mark}, and not by its value. Not thread-safe.
 */
final class Interpolation {
    /** Defaults are read by recursion. */
    private static final int MAX_DEPTH = 16;

    /** Each line of an environment file can double a value. Linux passes no longer variable. */
    private static final int MAX_VALUE_CHARS = 128 << 10;

    /** A short file can name a long value many times. */
    private static final long MAX_TOTAL_CHARS = 16 << 20;

    private static final Pattern RESERVED = Pattern.compile(Marks.RESERVED);
    private static final Pattern REFERENCE = Pattern.compile("\\$(?:\\$|([A-Za-z_]\\w*+)|\\{)");
    private static final Pattern BRACED =
            Pattern.compile("(?s)([A-Za-z_]\\w*+)(?:(:?)([-?+])(.*))?");

    private final Map<String, String> shell;
    private final Map<String, String> defined = new HashMap<>();
    private final Map<String, SourcePosition> unset = new LinkedHashMap<>();
    private final Diagnostics errors;
    private long totalChars;

    /** Begins with the variables of the user's shell, which take precedence over all files. */
    Interpolation(Map<String, String> shell, Diagnostics errors) {
        this.shell = shell;
        this.errors = errors;
    }

    /** Reads the file {@code .env}, whose variables the Compose file can use. */
    void define(String file, String text) {
        read(file, text).forEach((name, value) -> defined.put(name, value.text()));
    }

    /** Returns the variables of an environment file. A line can use those before it. */
    Map<String, Setting> read(String file, String text) {
        Map<String, String> outer = Map.copyOf(defined);
        Map<String, Setting> settings = new LinkedHashMap<>();
        for (EnvFile.Assignment each : EnvFile.read(file, text, errors)) {
            each.template()
                    .map(template -> expand(template, each.position()))
                    .or(() -> value(each.name()))
                    .ifPresent(value -> {
                        settings.put(each.name(), new Setting(value, each.position()));
                        defined.put(each.name(), outer.getOrDefault(each.name(), value));
                    });
        }
        defined.keySet().retainAll(outer.keySet());
        return settings;
    }

    /** Returns the value of a variable, if it is set. */
    Optional<String> value(String name) {
        return Optional.ofNullable(shell.getOrDefault(name, defined.get(name)))
                .map(value -> hidden(name, value))
                .or(() -> GeneratedValues.of(name));
    }

    /** Returns the variables that have been replaced by nothing, with their first uses. */
    Map<String, SourcePosition> unset() {
        return unset;
    }

    String expand(String text, SourcePosition at) {
        if (RESERVED.matcher(text).find()) {
            errors.error(at, 1, "this value has a noncharacter of Unicode", "remove it");
            return "";
        }
        return expand(text, at, 0);
    }

    private String expand(String text, SourcePosition at, int depth) {
        StringBuilder result = new StringBuilder();
        Matcher found = REFERENCE.matcher(text);
        int next = 0;
        while (result.length() <= MAX_VALUE_CHARS && found.find(next)) {
            result.append(text, next, found.start());
            next = found.end();
            if (found.group(1) != null) {
                result.append(plain(found.group(1), at));
            } else if (found.group().equals("$$")) {
                result.append('$');
            } else {
                int end = closingBrace(text, next);
                if (end < 0 || depth == MAX_DEPTH) {
                    return refuse(
                            at,
                            end < 0
                                    ? "a '${' is not closed"
                                    : "variables are nested more than %d deep"
                                            .formatted(MAX_DEPTH));
                }
                result.append(braced(text.substring(next, end), at, depth + 1));
                next = end + 1;
            }
        }
        totalChars += result.append(text, next, text.length()).length();
        return result.length() > MAX_VALUE_CHARS || totalChars > MAX_TOTAL_CHARS
                ? refuse(
                        at,
                        "a value can have %d characters, and all together %d"
                                .formatted(MAX_VALUE_CHARS, MAX_TOTAL_CHARS))
                : result.toString();
    }

    private static int closingBrace(String text, int from) {
        int open = 1;
        for (int i = from; i < text.length(); i++) {
            open += text.charAt(i) == '{' ? 1 : text.charAt(i) == '}' ? -1 : 0;
            if (open == 0) {
                return i;
            }
        }
        return -1;
    }

    private String plain(String name, SourcePosition at) {
        return value(name)
                .orElseGet(() -> {
                    unset.putIfAbsent(name, at);
                    return "";
                });
    }

    private String braced(String inside, SourcePosition at, int depth) {
        Matcher parts = BRACED.matcher(inside);
        if (!parts.matches()) {
            return refuse(at, "Compose has no such form of '${...}'; write '$$' for a dollar sign");
        }
        String name = parts.group(1);
        if (parts.group(3) == null) {
            return plain(name, at);
        }
        Optional<String> value =
                value(name).filter(text -> !text.isEmpty() || parts.group(2).isEmpty());
        return switch (parts.group(3)) {
            case "-" -> value.orElseGet(() -> hidden(name, expand(parts.group(4), at, depth)));
            case "+" -> value.isPresent() ? expand(parts.group(4), at, depth) : "";
            // Compose would stop. The user gives the value later instead.
            default -> value.orElseGet(() -> Marks.asked(name));
        };
    }

    private static String hidden(String name, String value) {
        return Passwords.isSecret(name, value) ? Marks.asked(name) : value;
    }

    private String refuse(SourcePosition at, String message) {
        errors.error(at, 1, message);
        return "";
    }
}
