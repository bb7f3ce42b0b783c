package io.aplomb.console.api;

import io.aplomb.console.access.Role;
import io.aplomb.console.http.HttpStatusException;
import io.aplomb.console.http.Reply;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;

/**
 * One API endpoint.
 *
 * @param path the path below the base path, with placeholders in braces: {@code
 *     /nodes/{node}/standby}
 * @param role the required role; empty for a public operation
 * @param summary a one-sentence description
 * @param queries the supported query parameters
 * @param body the record type of the request body; empty if there is none
 * @param responseType the type of the response body
 * @param auditMode when the call is written to the audit log
 */
record ApiOperation(
        Method method,
        String path,
        Optional<Role> role,
        String summary,
        List<Query> queries,
        Optional<Class<? extends Record>> body,
        Type responseType,
        AuditMode auditMode,
        Handler handler) {

    /** HTTP methods. */
    enum Method {
        GET,
        POST,
        PUT,
        DELETE
    }

    /**
     * When a call is written to the audit log. Refusals for an insufficient role are always
     * audited.
     */
    enum AuditMode {
        /** Not audited: the operation changes nothing. */
        NEVER,
        /** Audited afterwards: the operation only discloses information. */
        AFTER,
        /** Audited durably before anything is done. */
        BEFORE
    }

    /**
     * An optional query parameter.
     *
     * @param example an example value
     */
    record Query(String name, Kind kind, String example, String summary) {}

    /** The type of a query parameter. */
    enum Kind {
        /** A positive integer. */
        NUMBER,
        /** A time span: {@code 90s}, {@code 15m}, {@code 24h}, {@code 30d}. */
        TIME,
        /** Any text. */
        TEXT
    }

    /** The implementation of an operation. */
    @FunctionalInterface
    interface Handler {
        /**
         * Executes the call.
         *
         * @throws IOException if a machine does not respond
         */
        Reply handle(ApiCall call) throws IOException, HttpStatusException;
    }

    /** Returns the path segments, including placeholders. */
    List<String> segments() {
        return List.of(path.substring(1).split("/", -1));
    }

    /** Returns whether a path segment is a placeholder. */
    static boolean isPlaceholder(String segment) {
        return segment.startsWith("{");
    }
}
