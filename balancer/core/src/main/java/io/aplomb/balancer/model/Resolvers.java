package io.aplomb.balancer.model;

import io.aplomb.base.net.IpAddress;
import java.util.List;

/**
 * A {@code resolvers} section: name servers that are asked while the program runs (manual 5.3.2).
 *
 * @param tries how often a question is sent that nobody answers
 * @param resolveMs time from one look at a name to the next
 * @param retryMs how long an answer is waited for
 * @param payloadOctets the longest answer over UDP
 */
public record Resolvers(
        String name,
        List<NameServer> nameServers,
        int tries,
        long resolveMs,
        long retryMs,
        int payloadOctets,
        Hold hold) {

    public Resolvers {
        nameServers = List.copyOf(nameServers);
    }

    /** One {@code nameserver} line, or one of {@code /etc/resolv.conf}. */
    public record NameServer(String name, IpAddress address, int port, boolean overTcp) {}

    /**
     * How long the last good answer outlives what is heard after it: a record that is missing, or
     * an error.
     *
     * @param validMs how long rules that look names up use a good answer again; as with HAProxy,
     *     {@code timeout resolve} says when the name of a server is looked up again
     */
    public record Hold(
            long validMs,
            long obsoleteMs,
            long absentMs,
            long refusedMs,
            long timeoutMs,
            long otherMs) {}
}
