package io.aplomb.platform.init.compose;

import io.aplomb.platform.init.Site;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The variables whose values Coolify generates, such as {@code SERVICE_PASSWORD_DB}. Many published
 * Compose files rely on them, and would otherwise get empty passwords.
 */
final class GeneratedValues {
    private static final Pattern NAME =
            Pattern.compile("SERVICE_(URL|FQDN|USER|PASSWORD|BASE64|HEX)_((?:(32|64|128)_)?\\w+)");
    private static final Pattern WITH_PORT =
            Pattern.compile("SERVICE_(?:URL|FQDN)_\\w+_([0-9]{2,5})");
    private static final int SECRET_CHARS = 32;

    private GeneratedValues() {}

    /** Returns the value of such a variable. */
    static Optional<String> of(String name) {
        Matcher parts = NAME.matcher(name);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return Optional.of(
                switch (parts.group(1)) {
                    case "URL" -> Site.URL;
                    case "FQDN" -> Site.HOST;
                    case "USER" -> parts.group(2).toLowerCase(Locale.ROOT);
                    default ->
                            random(
                                    parts.group(1) + "_" + parts.group(2),
                                    parts.group(3) == null
                                            ? SECRET_CHARS
                                            : Integer.parseInt(parts.group(3)));
                });
    }

    /** Returns the port of HTTP if a variable's name declares one. */
    static Optional<String> port(String name) {
        Matcher parts = WITH_PORT.matcher(name);
        return parts.matches() ? Optional.of(parts.group(1)) : Optional.empty();
    }

    private static String random(String name, int chars) {
        StringBuilder text = new StringBuilder(Marks.random(name));
        for (int part = 2; part <= chars / SECRET_CHARS; part++) {
            text.append(Marks.random(name + "_" + part));
        }
        return text.toString();
    }
}
