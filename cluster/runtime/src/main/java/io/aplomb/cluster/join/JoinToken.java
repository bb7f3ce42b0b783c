package io.aplomb.cluster.join;

import java.security.SecureRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Generates the short-lived secrets with which two machines authenticate each other. A generated
 * token has the form {@code apl-NAME-SECRET}. The name is public and identifies the token; the
 * secret has 130 bits. A token chosen by an operator has no name.
 */
final class JoinToken {

    // no look-alike characters
    private static final String LETTERS = "abcdefghijkmnpqrstuvwxyz23456789";
    private static final int NAME_LETTERS = 6;
    private static final int SECRET_LETTERS = 26;

    private static final Pattern GENERATED =
            Pattern.compile(
                    "apl-([a-z2-9]{" + NAME_LETTERS + "})-[a-z2-9]{" + SECRET_LETTERS + "}");

    private static final SecureRandom RANDOM = new SecureRandom();

    private JoinToken() {}

    static String generate() {
        return "apl-" + letters(NAME_LETTERS) + "-" + letters(SECRET_LETTERS);
    }

    /** Returns the name of a token, or an empty string if it has none. */
    static String name(String token) {
        Matcher matcher = GENERATED.matcher(token);
        return matcher.matches() ? matcher.group(1) : "";
    }

    private static String letters(int count) {
        StringBuilder letters = new StringBuilder();
        for (int i = 0; i < count; i++) {
            letters.append(LETTERS.charAt(RANDOM.nextInt(LETTERS.length())));
        }
        return letters.toString();
    }
}
