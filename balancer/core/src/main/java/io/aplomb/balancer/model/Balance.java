package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.SampleExpression;

/**
 * A {@code balance} algorithm with its arguments (manual 4.2 "balance"; IPVS for the last five).
 */
public sealed interface Balance {

    record RoundRobin() implements Balance {}

    /** The same shares in nginx's order. */
    record SmoothRoundRobin() implements Balance {}

    record StaticRoundRobin() implements Balance {}

    record LeastConnections() implements Balance {}

    /** {@code least-time}: by measured response times and requests in progress. */
    record LeastTime() implements Balance {}

    /** {@code load-header(NAME)}: by the load, in percent, that servers tell in their responses. */
    record LoadHeader(String name) implements Balance {}

    record First() implements Balance {}

    record Source() implements Balance {}

    /** {@code ip-hash}, nginx's way to bind a client's network to a server. */
    record AddressHash() implements Balance {}

    /**
     * @param lengthLimit bytes of the URI that count, 0 for all
     * @param depthLimit directories that count, 0 for all
     */
    record Uri(boolean whole, boolean pathOnly, int lengthLimit, int depthLimit)
            implements Balance {}

    /** {@code checkPost}: look into the body of a POST when the URI has no such parameter. */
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
