package io.aplomb.platform.init.compose;

import io.aplomb.cluster.controller.SecretReferences;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The recognition of the values that must not be copied into the platform file. */
final class Passwords {
    private static final Pattern SECRET_NAME =
            Pattern.compile(
                    "PASSW(OR)?D|PASSPHRASE|SECRET|APIKEY|CREDENTIALS|BASIC_AUTH$|(^|_)(KEY|TOKEN)_"
                            + "|(^|_)(PASS|PWD?|TOKENS?|KEYS?|SALT|PEPPER|SUPERUSER|WEBHOOK(_URL)?)(_?[0-9]*)$");

    /** The last words of a name that only describes a secret. */
    private static final Pattern ABOUT_A_SECRET =
            Pattern.compile(
                    "_(FILE|PATH|DIR|IN|TTL|TIMEOUT|EXPIRY|EXPIRATION|LIFETIME|LENGTH|ENABLED|DISABLED)$");

    /** The keys with which an application signs or encrypts its own data. */
    private static final Pattern OWN_KEY =
            Pattern.compile(
                    "(.*_)?(JWT|SESSION|COOKIE)_SECRET|(APP_|AUTH_|NEXTAUTH_)?SECRET(_KEY(_BASE)?)?"
                            + "|APP_KEY|ENCRYPTION_KEY");

    /** A password in a URL, in a connection string, or after an option. */
    private static final Pattern EMBEDDED =
            Pattern.compile(
                    "(?i)(?<=://)([^\\s:/@]{0,256}+:)([^\\s/]{1,1024})(?=@)"
                            + "|((?:password|pwd|secret|token|api[_-]?key)(?:=|\"\\s?:\\s?\")|--(?:password|token|secret) )"
                            + "('[^']{1,1024}'|\"[^\"]{1,1024}\"|[^\\s;&\"']{1,1024})");

    private static final Pattern TOKEN_AS_USER = Pattern.compile("https?://[^\\s:/@]{1,1024}+@");

    private Passwords() {}

    /** Returns whether the value of a variable is a secret as a whole. */
    static boolean isSecret(String name, String value) {
        String upper = name.toUpperCase(Locale.ROOT);
        return SECRET_NAME.matcher(upper).find()
                // Alone, PWD is the shell's working directory.
                && !name.equals("PWD")
                && !ABOUT_A_SECRET.matcher(upper).find()
                && !value.matches("(?i)|true|false|yes|no|on|off|0|1")
                && !Marks.isIn(value);
    }

    /** Returns whether a command has a password in its text. A variable of its shell is none. */
    static boolean isIn(String command) {
        return EMBEDDED.matcher(command)
                .results()
                .anyMatch(found ->
                        found.group(2) != null
                                ? !found.group(2).startsWith("$")
                                : !found.group(4).matches("(?s)[\"']?\\$.*"));
    }

    /** Returns the value of a variable with secrets in place of what the file must not have. */
    static String hidden(String name, String value) {
        if (value.isEmpty()) {
            // A mail server may need no password, but an empty key would let anybody forge a
            // session.
            return OWN_KEY.matcher(name).matches() ? Marks.random(name) : "";
        } else if (isSecret(name, value) || isUnwritable(value) || hasTokenAsUser(value)) {
            return Marks.asked(name);
        }
        int[] count = {0};
        return EMBEDDED.matcher(value)
                .replaceAll(found -> {
                    int group = found.group(1) == null ? 3 : 1;
                    return Matcher.quoteReplacement(
                            Marks.isIn(found.group(group + 1))
                                    ? found.group()
                                    : found.group(group)
                                            + Marks.asked(
                                                    name
                                                            + "-password"
                                                            + (count[0]++ == 0 ? "" : count[0])));
                });
    }

    /** Git servers and Sentry take a token as the user of a URL. */
    private static boolean hasTokenAsUser(String value) {
        return !Marks.isIn(value) && TOKEN_AS_USER.matcher(value).find();
    }

    /** Only a secret can hold a line break, or the text of a reference to a secret. */
    private static boolean isUnwritable(String value) {
        return value.chars().anyMatch(c -> Character.isISOControl(c) && c != '\t')
                || !SecretReferences.in(value).isEmpty();
    }
}
