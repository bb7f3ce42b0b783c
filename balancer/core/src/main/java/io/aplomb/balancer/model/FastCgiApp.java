package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.expr.value.CompiledRegex;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An {@code fcgi-app} section: settings for passing requests to a FastCGI application (manual
 * 10.1.1).
 *
 * @param documentRoot the script directory on the application's host
 * @param index the script for paths that end with a slash, or null
 * @param pathInfo captures the script name and, in its second group, the rest of the path; null if
 *     the whole path is the script name
 * @param keepsConnections whether the application is asked to keep connections open
 * @param parameters additions to or overrides of the standard parameters; the last one with a given
 *     name wins
 * @param passedHeaders lower-case names of normally withheld request headers that rules pass to the
 *     application
 * @param errorLog the targets for the application's standard error
 * @param multiplexing null if a connection is known to carry one request at a time
 */
public record FastCgiApp(
        String name,
        String documentRoot,
        @Nullable String index,
        @Nullable CompiledRegex pathInfo,
        boolean keepsConnections,
        List<Rule<Parameter>> parameters,
        List<Rule<String>> passedHeaders,
        List<LogTarget> errorLog,
        @Nullable Multiplexing multiplexing) {

    public FastCgiApp {
        parameters = List.copyOf(parameters);
        passedHeaders = List.copyOf(passedHeaders);
        errorLog = List.copyOf(errorLog);
    }

    /**
     * {@code set-param}.
     *
     * @param name upper-case letters, digits and underscores
     * @param value an empty value leaves the parameter unchanged
     */
    public record Parameter(String name, LogFormat value) {}

    /**
     * Multiplexing of requests on one connection.
     *
     * @param queriesValues {@code option get-values}: the application's reply overrides the other
     *     two settings
     * @param multiplexes {@code option mpxs-conns}
     * @param maxRequests {@code option max-reqs}
     */
    public record Multiplexing(boolean queriesValues, boolean multiplexes, int maxRequests) {}
}
