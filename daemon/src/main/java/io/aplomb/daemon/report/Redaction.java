package io.aplomb.daemon.report;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes passwords, tokens and private keys from a set of texts. A value is recognized by its
 * context, such as the name of its parameter or directive, and is then also removed wherever else
 * it occurs. A secret whose context never suggests one is not found.
 */
final class Redaction {
    static final String MASK = "***";

    /** Shorter values are removed only in their context, because they occur in other words. */
    private static final int MIN_SEARCHED_LENGTH = 6;

    private static final String SECRET =
            "(?:passw|passphrase|(?<![a-z])pass(?![a-z])|pwd|secret|token|community|credential"
                    + "|[_-]salt|(?-i:_KEY)|authoriz|(?:api|access|auth|cookie|license|priv|private)[-_]?key)";
    private static final String NAME = "[\\w.-]{0,60}" + SECRET + "[\\w.-]{0,60}";

    /** Each pattern matches a secret as its first group. */
    private static final List<Pattern> CONTEXTS =
            List.of(
                    pattern("-----BEGIN [A-Z ]*PRIVATE KEY-----((?s:.*?))(?=-----END|\\z)"),
                    pattern("\\b(apl-[a-z2-9]{6}-[a-z2-9]{26})"),
                    // URLs: the password, the query, and the long path segments of webhooks
                    pattern("://[^\\s/:@]*:([^\\s/]+)@"),
                    pattern("://[^\\s?\"]{1,2000}\\?([^\\s\"']+)"),
                    pattern("://[^\\s\"]{1,2000}/([\\w:-]{20,}[^\\s\"']*)"),
                    // the CIB
                    pattern("<recipient [^>]{0,200}value=\"https?://([^/\"]+/[^\"]+)"),
                    pattern("name=\"" + NAME + "\" value=\"([^\"]+)"),
                    // parameters, options, JSON and VCL
                    pattern("\"" + NAME + "=([^\"\\n]+)\""),
                    pattern(
                            SECRET
                                    + "[\\w.-]{0,60}\"? *(?:[!=]?=|:|~) *\"((?:[^\"\\\\\\n]|\\\\.)++)"),
                    pattern(SECRET + "[\\w.-]{0,60} *= *'([^'\\n]+)"),
                    pattern(SECRET + "[\\w.-]{0,60}=([^\\s\"']+)"),
                    pattern("(?:mysql|mariadb|sshpass|ipmitool)[^\\n]{0,200}? -p ?([^\\s\"]+)"),
                    pattern("\\b(?:basic|bearer)\\\\? ([\\w+/=.~-]{8,})"),
                    // YAML, and the statements in a database's log
                    pattern(
                            SECRET
                                    + "[\\w.-]{0,60}: +[|>][-+]?\\n(( +)[^\\n]*+(?:\\n++\\2[^\\n]*+)*+)"),
                    pattern(SECRET + "[\\w.-]{0,60}: +(?!\\{secret:)([^\\s\"|>][^\\n]*)"),
                    pattern("\\bidentified (?:with \\w+ )?by '([^\\n]+)'"),
                    // directives, whose value is the rest of the line
                    pattern(
                            "(?:\\bstats[ \\t]+auth|\\bauth_pass|\\brequirepass|\\bAUTH\\\\"
                                    + "|(?:passw(?:or)?d|passphrase|secret|token|community"
                                    + "|authorization|(?:api|cookie)[-_]?key)\\)?)"
                                    + "[ \\t]+([^\\n]*[^\\s;])"));

    private Redaction() {}

    private static Pattern pattern(String expression) {
        return Pattern.compile(expression, Pattern.CASE_INSENSITIVE);
    }

    /** Returns the texts without their secrets, under the same keys and in the same order. */
    static Map<String, String> apply(Map<String, String> texts) {
        Set<String> secrets =
                new TreeSet<>(
                        Comparator.comparingInt(String::length)
                                .reversed()
                                .thenComparing(Comparator.naturalOrder()));
        Map<String, String> result = new LinkedHashMap<>();
        texts.forEach((name, text) -> result.put(name, maskInContext(text, secrets)));
        secrets.removeIf(secret -> secret.length() < MIN_SEARCHED_LENGTH);
        for (String secret : secrets) {
            result.replaceAll((_, text) -> text.replace(secret, MASK));
        }
        return result;
    }

    private static String maskInContext(String text, Set<String> found) {
        String result = text;
        for (Pattern context : CONTEXTS) {
            result = context.matcher(result).replaceAll(match -> mask(match, found));
        }
        return result;
    }

    private static String mask(MatchResult match, Set<String> found) {
        String secret = match.group(1);
        found.add(secret);
        // "stats auth USER:PASSWORD", or a value in quotation marks
        found.add(secret.substring(secret.indexOf(':') + 1).replaceAll("^[\"']|[\"']$", ""));
        String all = match.group();
        return Matcher.quoteReplacement(
                all.substring(0, match.start(1) - match.start())
                        + MASK
                        + all.substring(match.end(1) - match.start()));
    }
}
