package io.aplomb.http;

/**
 * Components of a request target or URI reference (RFC 9112 section 3.2, RFC 3986 section 3), for
 * configuration values and redirects. For a received target, use {@link HttpHead}. @param scheme
 * the scheme without {@code ://}, or empty @param authority the {@code host[:port]} of an absolute
 * target, or empty @param path the text from the first slash up to the {@code ?}; {@code *} for the
 * asterisk-form @param query the text after the {@code ?} @param hasQuery whether there is a {@code
 * ?}
 */
public record UriParts(
        String scheme, String authority, String path, String query, boolean hasQuery) {
    /** Splits a target. Never fails: text without a scheme is treated as a path. */
    public static UriParts parse(String target) {
        int mark = target.indexOf('?');
        String beforeQuery = mark < 0 ? target : target.substring(0, mark);
        String query = mark < 0 ? "" : target.substring(mark + 1);
        int colon = beforeQuery.indexOf("://");
        if (colon <= 0 || beforeQuery.indexOf('/') < colon) {
            return new UriParts("", "", beforeQuery, query, mark >= 0);
        }
        int slash = beforeQuery.indexOf('/', colon + 3);
        int authorityEnd = slash < 0 ? beforeQuery.length() : slash;
        return new UriParts(
                beforeQuery.substring(0, colon),
                beforeQuery.substring(colon + 3, authorityEnd),
                beforeQuery.substring(authorityEnd),
                query,
                mark >= 0);
    }

    public String pathAndQuery() {
        return hasQuery ? path + "?" + query : path;
    }

    @Override
    public String toString() {
        return scheme.isEmpty() ? pathAndQuery() : scheme + "://" + authority + pathAndQuery();
    }
}
