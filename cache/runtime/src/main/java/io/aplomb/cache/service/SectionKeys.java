package io.aplomb.cache.service;

import io.aplomb.http.Authority;
import io.aplomb.http.FieldName;
import io.aplomb.http.ForwardingFields;
import io.aplomb.http.HttpHead;
import io.aplomb.http.ListValue;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The cache keys of a {@code cache} section. A key is the URL, with the scheme of the client's
 * connection. Anything else that lets a server build a different URL follows on further lines.
 */
final class SectionKeys {
    private static final Pattern URL_FIELD =
            Pattern.compile(ForwardingFields.URL, Pattern.CASE_INSENSITIVE);
    private static final Pattern CLIENT_FIELD =
            Pattern.compile(ForwardingFields.CLIENT, Pattern.CASE_INSENSITIVE);

    /** The parameters of Forwarded (RFC 7239 section 5) that differ from client to client. */
    private static final Pattern ADDRESSES =
            Pattern.compile("(?i)(?<=^|[;, ])(for|by)=([\\w.:-]+|\"[\\w.:\\[\\]-]+\")(?=$|[;, ])");

    /** The first letters of the names of those fields. Most other fields begin with another. */
    private static final String INITIALS = "cfpsx";

    private SectionKeys() {}

    /**
     * Returns the key of a request.
     *
     * @param target the path and query to use
     */
    static String of(HttpHead request, String target, boolean tls) {
        String host = request.firstValue(FieldName.HOST);
        String key = (tls ? "https://" : "http://") + host + target;
        // Rules use Host, and servers use the authority of the target.
        String scheme = Authority.scheme(request);
        boolean plain =
                scheme.isEmpty()
                        || (request.authority().equals(host)
                                && (scheme.equals("https") || (!tls && scheme.equals("http"))));
        if (!plain
                || host.indexOf('/') >= 0
                || !target.startsWith("/")
                || request.count(FieldName.HOST) > 1) {
            key +=
                    "\n"
                            + scheme
                            + " "
                            + request.authority()
                            + " "
                            + ListValue.of(request, FieldName.HOST);
        }
        for (int i = 0; i < request.fieldCount(); i++) {
            if (changesUrl(request, i)) {
                key +=
                        "\n"
                                + request.name(i).toLowerCase(Locale.ROOT)
                                + ": "
                                + ADDRESSES.matcher(request.value(i)).replaceAll("$1");
            }
        }
        // The server does not get the fields that Connection names (RFC 9110 section 7.6.1).
        return request.hasOtherConnectionOption()
                ? key + "\nConnection: " + ListValue.of(request, FieldName.CONNECTION)
                : key;
    }

    private static boolean changesUrl(HttpHead request, int index) {
        if (INITIALS.indexOf(request.array()[request.nameOffset(index)] | 0x20) < 0) {
            return false;
        }
        String name = request.name(index);
        return URL_FIELD.matcher(name).lookingAt() && !CLIENT_FIELD.matcher(name).matches();
    }
}
