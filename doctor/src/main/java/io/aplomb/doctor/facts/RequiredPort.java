package io.aplomb.doctor.facts;

import io.aplomb.base.net.InternalPort;
import java.util.Comparator;
import java.util.List;

/**
 * A protocol and port on which this machine must be reachable.
 *
 * @param protocol the packet filter's name for it: {@code tcp}, {@code udp} or {@code vrrp}
 * @param port 0 for protocols without ports
 * @param last the end of the range that begins with that port
 * @param user a description of the peers that need it
 * @param senders their addresses and networks; empty if anybody may send
 */
public record RequiredPort(String protocol, int port, int last, String user, List<String> senders)
        implements Comparable<RequiredPort> {

    private static final Comparator<RequiredPort> ORDER =
            Comparator.comparing(RequiredPort::protocol).thenComparingInt(RequiredPort::port);

    /** Creates a single port for all senders. */
    public RequiredPort(String protocol, int port, String user) {
        this(protocol, port, port, user, List.of());
    }

    /** Creates a port for only its own senders. */
    public RequiredPort(InternalPort port, String user) {
        this(port.protocol(), port.first(), port.last(), user, port.senders());
    }

    /** Returns the port, or the range such as {@code 49152-49251}. */
    public String range() {
        return port == last ? Integer.toString(port) : port + "-" + last;
    }

    /** Returns a description such as {@code tcp 80}. */
    public String text() {
        return port == 0 ? protocol : protocol + " " + range();
    }

    /** Compares by protocol, then port. */
    @Override
    public int compareTo(RequiredPort other) {
        return ORDER.compare(this, other);
    }
}
