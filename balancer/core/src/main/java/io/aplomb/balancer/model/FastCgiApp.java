package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.log.LogFormat;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An {@code fcgi-app} section: how requests are put to an application that speaks FastCGI (manual
 * 10.1.1).
 *
 * @param documentRoot where the application's machine has its scripts
 * @param index script of a path that ends with a slash, null for none
 * @param pathInfo finds the script's name in a path, and in its second group what follows it; null
 *     where all of the path is the script's name
 * @param keepsConnections whether the application is asked to leave a connection open
 * @param parameters set besides those each request has, or instead of them; of two with one name
 *     the later one counts
 * @param passedHeaders names in lower case, of request headers that are kept from applications
 *     unless a rule passes them on
 * @param errorLog where the application's standard error goes
 * @param sharing null where a connection is known to carry one request at a time
 */
public record FastCgiApp(
        String name,
        String documentRoot,
        @Nullable String index,
        @Nullable Pattern pathInfo,
        boolean keepsConnections,
        List<Rule<Parameter>> parameters,
        List<Rule<String>> passedHeaders,
        List<LogTarget> errorLog,
        @Nullable Sharing sharing) {

    public FastCgiApp {
        parameters = List.copyOf(parameters);
        passedHeaders = List.copyOf(passedHeaders);
        errorLog = List.copyOf(errorLog);
    }

    /**
     * {@code set-param}.
     *
     * @param name in capitals, digits and underscores
     * @param value an empty one leaves the parameter as it is
     */
    public record Parameter(String name, LogFormat value) {}

    /**
     * How many requests a connection carries at a time.
     *
     * @param asks {@code option get-values}: what the application answers overrides the other two
     * @param multiplexes {@code option mpxs-conns}
     * @param maxRequests {@code option max-reqs}
     */
    public record Sharing(boolean asks, boolean multiplexes, int maxRequests) {}
}
