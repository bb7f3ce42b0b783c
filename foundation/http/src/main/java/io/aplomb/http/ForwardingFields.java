package io.aplomb.http;

/**
 * The request fields in which a proxy describes the original request to a server. Any client can
 * send them too, and a page that a server builds from them must not be cached for other clients.
 *
 * <p>The constants are regular expressions for names in lower case, which Java, PCRE2 and RE2 read
 * alike. They accept any separator, because CGI (RFC 3875 section 4.1.18) and its successors give
 * {@code X-Forwarded-Host}, {@code X_Forwarded_Host} and {@code X.Forwarded.Host} the same name.
 */
public final class ForwardingFields {
    /** The fields that can change the URL, or the proxy that a server uses. */
    public static final String URL =
            "^((x.|cloudfront.)?forwarded|x.original.(ur[il]|host|forwarded)|x.rewrite.url"
                    + "|x.(http.)?host.override|(x.)?script.name|x.url.scheme|front.end.https"
                    + "|cf.visitor|(x.scheme|x.host|proxy)$)";

    /** The fields that name the client. */
    public static final String CLIENT = "^(x.)?(forwarded.for|real.ip|(true.|cluster.)?client.ip)$";

    private ForwardingFields() {}
}
