package io.aplomb.balancer.site;

import static java.util.Map.entry;

import io.aplomb.balancer.model.NginxScope;
import java.util.Map;
import java.util.Set;

/** The pages that nginx sends for redirects and errors. */
public final class BuiltInPages {
    private static final Map<Integer, String> TITLES =
            Map.ofEntries(
                    entry(301, "Moved Permanently"),
                    entry(302, "Found"),
                    entry(303, "See Other"),
                    entry(307, "Temporary Redirect"),
                    entry(308, "Permanent Redirect"),
                    entry(400, "Bad Request"),
                    entry(401, "Authorization Required"),
                    entry(402, "Payment Required"),
                    entry(403, "Forbidden"),
                    entry(404, "Not Found"),
                    entry(405, "Not Allowed"),
                    entry(406, "Not Acceptable"),
                    entry(408, "Request Time-out"),
                    entry(409, "Conflict"),
                    entry(410, "Gone"),
                    entry(411, "Length Required"),
                    entry(412, "Precondition Failed"),
                    entry(413, "Request Entity Too Large"),
                    entry(414, "Request-URI Too Large"),
                    entry(415, "Unsupported Media Type"),
                    entry(416, "Requested Range Not Satisfiable"),
                    entry(421, "Misdirected Request"),
                    entry(429, "Too Many Requests"),
                    entry(500, "Internal Server Error"),
                    entry(501, "Not Implemented"),
                    entry(502, "Bad Gateway"),
                    entry(503, "Service Temporarily Unavailable"),
                    entry(504, "Gateway Time-out"),
                    entry(505, "HTTP Version Not Supported"),
                    entry(507, "Insufficient Storage"));

    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);

    /** These browsers replace short error pages with their own. */
    private static final String PADDING =
            "<!-- a padding to disable MSIE and Chrome friendly error page -->\r\n".repeat(6);

    private BuiltInPages() {}

    /** Returns whether a response with this status has a Location. */
    public static boolean isRedirect(int status) {
        return REDIRECTS.contains(status);
    }

    /** Returns the HTML page of a status, or an empty string if nginx has none. */
    public static String of(int status, NginxScope.Signature signature, Browser browser) {
        String reason = TITLES.get(status);
        if (reason == null) {
            return "";
        }
        boolean padded = status >= 400 && signature.padsPages() && browser.hidesShortPages();
        String title = status + " " + reason;
        return "<html>\r\n<head><title>"
                + title
                + "</title></head>\r\n<body>\r\n<center><h1>"
                + title
                + "</h1></center>\r\n<hr><center>"
                + signature.server()
                + "</center>\r\n</body>\r\n</html>\r\n"
                + (padded ? PADDING : "");
    }
}
