package io.aplomb.platform.init.compose;

import io.aplomb.base.SourcePosition;
import io.aplomb.cluster.controller.SecretReferences;
import io.aplomb.platform.init.Inferred;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The references to secrets and to the platform's variables in a text that is being converted. They
 * are written with noncharacters, which the input cannot have, so no text of the user's becomes
 * one.
 */
final class Marks {
    /** The characters with which no input is accepted, as a class of a regular expression. */
    static final String RESERVED = "[\uFDD0-\uFDEF]";

    private static final String START = "\uFDD0";
    private static final String END = "\uFDD1";
    private static final Pattern MARK = Pattern.compile(START + "([ARV])([^" + END + "]*)" + END);

    /** With the name of the application, a secret's name then has at most 64 characters. */
    private static final int MAX_NAME_CHARS = 30;

    private Marks() {}

    /** Returns the mark of a secret for which {@code apply} asks. */
    static String asked(String variable) {
        return START + "A" + secretName(variable) + END;
    }

    /** Returns the mark of a secret of 32 random hexadecimal digits. */
    static String random(String variable) {
        return START + "R" + secretName(variable) + END;
    }

    /** Returns the mark of one of the platform's variables. */
    static String variable(String name) {
        return START + "V" + name + END;
    }

    static boolean isIn(String text) {
        return text.contains(START);
    }

    /**
     * Returns a text as a value of {@code environment}, and declares its secrets.
     *
     * @param source the place of the text
     */
    static String resolved(String text, SourcePosition source, Inferred inferred) {
        return MARK.matcher(text.replaceAll("\\$\\{\\w+}", "\\$$0"))
                .replaceAll(mark -> {
                    String secret = inferred.name() + "-" + mark.group(2);
                    switch (mark.group(1)) {
                        case "R" -> inferred.platform().add("random-secrets", secret, source);
                        case "A" -> inferred.note(source, "apply asks for the secret " + secret);
                        default -> {
                            return Matcher.quoteReplacement("${" + mark.group(2) + "}");
                        }
                    }
                    return SecretReferences.to(secret);
                });
    }

    private static String secretName(String variable) {
        String name = variable.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "-");
        return name.length() <= MAX_NAME_CHARS
                ? name
                : "%s-%08x".formatted(name.substring(0, MAX_NAME_CHARS), name.hashCode());
    }
}
