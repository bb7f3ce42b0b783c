package io.aplomb.balancer.model;

import io.aplomb.base.net.IpAddress;
import java.util.List;

/**
 * A {@code resolvers} section: name servers for run-time resolution (manual 5.3.2).
 *
 * @param tries how many times an unanswered query is sent
 * @param resolveMs the interval between resolutions of a name
 * @param retryMs the time to wait for a response
 * @param payloadBytes the maximum size of a UDP response
 */
public record Resolvers(
        String name,
        List<NameServer> nameServers,
        int tries,
        long resolveMs,
        long retryMs,
        int payloadBytes,
        Hold hold) {

    public Resolvers {
        nameServers = List.copyOf(nameServers);
    }

    /** One {@code nameserver} line of the section or of {@code /etc/resolv.conf}. */
    public record NameServer(String name, IpAddress address, int port, boolean overTcp) {}

    /**
     * Periods for which the last valid response is retained after a record disappears or an error
     * occurs.
     *
     * @param validMs how long {@code do-resolve} rules reuse a valid response; as in HAProxy,
     *     server names are refreshed according to {@code timeout resolve} instead
     */
    public record Hold(
            long validMs,
            long obsoleteMs,
            long absentMs,
            long refusedMs,
            long timeoutMs,
            long otherMs) {}
}
