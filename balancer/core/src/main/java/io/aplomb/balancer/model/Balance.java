package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.SampleExpression;

/**
 * A {@code balance} algorithm with its arguments (manual 4.2 "balance"). The last five come from
 * IPVS.
 */
public sealed interface Balance {

    record RoundRobin() implements Balance {}

    /** Weighted round robin in nginx's smooth order. */
    record SmoothRoundRobin() implements Balance {}

    record StaticRoundRobin() implements Balance {}

    record LeastConnections() implements Balance {}

    /** {@code least-time}: selects by measured response time and requests in progress. */
    record LeastTime() implements Balance {}

    /**
     * {@code load-header(NAME)}: selects by the load percentage that servers report in their
     * responses.
     */
    record LoadHeader(String name) implements Balance {}

    record First() implements Balance {}

    record Source() implements Balance {}

    /** {@code ip-hash}: nginx's mapping of a client's network to a server. */
    record AddressHash() implements Balance {}

    /**
     * {@code uri}: hashes the request URI.
     *
     * @param lengthLimit the number of bytes to hash, 0 for all
     * @param depthLimit the number of directories to hash, 0 for all
     */
    record Uri(boolean whole, boolean pathOnly, int lengthLimit, int depthLimit)
            implements Balance {}

    /**
     * {@code url_param}: hashes a query parameter.
     *
     * @param checkPost whether to search a POST body if the URI lacks the parameter
     */
    record UrlParameter(String name, boolean checkPost) implements Balance {}

    record Header(String name, boolean domainOnly) implements Balance {}

    record Random(int draws) implements Balance {}

    record RdpCookie(String name) implements Balance {}

    record Hash(SampleExpression key) implements Balance {}

    record Destination() implements Balance {}

    record Lblc() implements Balance {}

    record Lblcr() implements Balance {}

    record ShortestExpectedDelay() implements Balance {}

    record NeverQueue() implements Balance {}
}
