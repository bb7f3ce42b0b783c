package io.aplomb.platform.model;

import io.aplomb.base.net.IpNetwork;
import java.util.List;
import java.util.Optional;

/**
 * The way in which the balancers identify a client, and the limits that apply to it. A limit of 0
 * is no limit. Immutable.
 *
 * @param trustedProxies the senders whose forwarding headers name the client
 * @param proxyProtocol whether they name it in the PROXY protocol instead
 * @param connections the open connections of one address to one balancer
 * @param requests the unfinished requests of one address on one balancer
 * @param minBodyRate the bytes per second at which the body of a request must arrive
 * @param uploadSpace the size of all temporary files of one balancer or PHP instance, such as
 *     {@code 2G}
 */
public record ClientPolicy(
        List<IpNetwork> trustedProxies,
        boolean proxyProtocol,
        int connections,
        int requests,
        int minBodyRate,
        Optional<String> uploadSpace) {
    /**
     * The default of both limits of an address. A browser opens at most six connections, and an
     * idle one is closed after 10 s.
     */
    public static final int DEFAULT_PER_ADDRESS = 1_000;

    /** The default rate, 16 kbit/s. A lower one lets a stalled upload stay for minutes. */
    public static final int DEFAULT_BODY_RATE = 2_048;

    /** Copies the list. */
    public ClientPolicy {
        trustedProxies = List.copyOf(trustedProxies);
    }

    /** Returns whether proxies set the forwarding headers. One that forwards TCP does not. */
    public boolean hasForwardingProxies() {
        return !trustedProxies.isEmpty() && !proxyProtocol;
    }
}
