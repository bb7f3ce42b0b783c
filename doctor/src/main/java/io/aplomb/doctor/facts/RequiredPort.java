package io.aplomb.doctor.facts;

import java.util.Comparator;

/**
 * A protocol and port on which this machine must be reachable.
 *
 * @param protocol the packet filter's name for it: {@code tcp}, {@code udp} or {@code vrrp}
 * @param port 0 for protocols without ports
 * @param user a description of the peers that need it
 */
public record RequiredPort(String protocol, int port, String user)
        implements Comparable<RequiredPort> {

    private static final Comparator<RequiredPort> ORDER =
            Comparator.comparing(RequiredPort::protocol).thenComparingInt(RequiredPort::port);

    /** Returns a description such as {@code tcp 80}. */
    public String text() {
        return port == 0 ? protocol : protocol + " " + port;
    }

    /** Compares by protocol, then port. */
    @Override
    public int compareTo(RequiredPort other) {
        return ORDER.compare(this, other);
    }
}
