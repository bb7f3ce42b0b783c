package io.aplomb.balancer.htaccess;

import java.util.Map;

/** What the {@code .htaccess} files do with a request. */
public sealed interface Decision {
    /**
     * The request goes on unchanged.
     *
     * @param fields those that the response gets
     */
    record Proceed(Map<String, String> fields) implements Decision {
        Proceed() {
            this(Map.of());
        }
    }

    /**
     * The request is refused.
     *
     * @param reason the text for the error log
     */
    record Refuse(int status, String reason) implements Decision {}

    /** The client is sent elsewhere. */
    record Redirect(int status, String location) implements Decision {}

    /**
     * A script answers the request.
     *
     * @param path decoded
     * @param isFinal whether the rewrite rules must not be applied again
     */
    record Script(String path, String query, boolean isFinal) implements Decision {}
}
