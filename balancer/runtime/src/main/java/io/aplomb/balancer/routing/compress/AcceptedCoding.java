package io.aplomb.balancer.routing.compress;

import io.aplomb.balancer.model.Compression.Algorithm;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Content coding negotiation between the client and the allowed algorithms (RFC 9110 section
 * 12.5.3).
 */
final class AcceptedCoding {

    private static final int FULL_QUALITY = 1_000;

    /** A quality value: 0 to 1 with up to three decimals. */
    private static final Pattern QUALITY = Pattern.compile("([01])(?:\\.([0-9]{0,3}))?");

    /**
     * Browsers that accept compressed responses but mishandle them: all Mozilla/4 agents except
     * Internet Explorer 6 SP2 and later.
     */
    private static final Pattern BROKEN_BROWSER =
            Pattern.compile("Mozilla/4(?!.{16}MSIE (?:[7-9]|6.{20}SV1))");

    private AcceptedCoding() {}

    /**
     * Returns the algorithm with the client's highest quality value; ties go to the one that the
     * client lists first.
     *
     * @param allowed the algorithms in order of preference
     * @return null if the client accepts none of them
     */
    static @Nullable Algorithm choose(HttpHead request, List<Algorithm> allowed) {
        Algorithm best = null;
        int bestQuality = 0;
        int at = request.indexOf(FieldName.ACCEPT_ENCODING);
        while (at >= 0) {
            for (String element : request.value(at).split(",")) {
                String[] parts = element.split(";", -1);
                int quality = quality(parts);
                Algorithm named = quality > bestQuality ? named(parts[0].strip(), allowed) : null;
                if (named != null) {
                    best = named;
                    bestQuality = quality;
                }
            }
            at = request.indexOf(FieldName.ACCEPT_ENCODING, at + 1);
        }
        return best;
    }

    static boolean isFromBrokenBrowser(HttpHead request) {
        String agent = request.firstValue(FieldName.USER_AGENT);
        return agent != null && BROKEN_BROWSER.matcher(agent).lookingAt();
    }

    private static @Nullable Algorithm named(String coding, List<Algorithm> allowed) {
        for (Algorithm algorithm : allowed) {
            if (coding.equals("*") || coding.equalsIgnoreCase(algorithm.coding())) {
                return algorithm;
            }
        }
        return null;
    }

    /** Returns the quality in thousandths. A missing or malformed value counts as 1. */
    private static int quality(String[] parts) {
        for (int i = 1; i < parts.length; i++) {
            String parameter = parts[i].strip();
            if (parameter.startsWith("q=")) {
                var digits = QUALITY.matcher(parameter.substring(2).strip());
                if (!digits.matches()) {
                    return FULL_QUALITY;
                }
                String decimals = digits.group(2) == null ? "" : digits.group(2);
                int thousandths = Integer.parseInt((decimals + "000").substring(0, 3));
                return digits.group(1).equals("1") ? FULL_QUALITY : thousandths;
            }
        }
        return FULL_QUALITY;
    }
}
