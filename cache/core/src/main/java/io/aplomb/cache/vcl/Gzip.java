package io.aplomb.cache.vcl;

import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import java.util.regex.Pattern;

/** The header fields that concern the gzip content coding (RFC 9110 sections 8.4 and 12.5.3). */
public final class Gzip {
    private static final Pattern ACCEPTED =
            Pattern.compile(
                    "(?i)(?:^|,)\\s*+(?:x-)?gzip\\s*+(?:$|,|;(?!\\s*+q\\s*+=\\s*+0(?:\\.0*+)?\\s*+(?:$|,)))");

    private Gzip() {}

    public static boolean isAcceptedBy(HttpHead request) {
        String codings = request.firstValue(FieldName.ACCEPT_ENCODING);
        return codings.equals("gzip")
                || (!codings.isEmpty()
                        && ACCEPTED.matcher(Header.joined(request, FieldName.ACCEPT_ENCODING, ","))
                                .find());
    }

    public static boolean isCodingOf(HttpHead response) {
        return response.firstValue(FieldName.CONTENT_ENCODING).equalsIgnoreCase("gzip");
    }
}
