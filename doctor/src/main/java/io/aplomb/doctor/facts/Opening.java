package io.aplomb.doctor.facts;

import java.util.Comparator;

/** A protocol and port on which this machine must be reachable. @param protocol the packet filter's name for it: {@code tcp}, {@code udp} or {@code vrrp} @param port 0 for protocols without ports @param user a description of the peers that need it */
public record Opening(String protocol, int port, String user) implements Comparable<Opening> {

    private static final Comparator<Opening> ORDER =
            Comparator.comparing(Opening::protocol).thenComparingInt(Opening::port);

    /** Returns a description such as {@code tcp 80}. */
    public String text() {
        return port == 0 ? protocol : protocol + " " + port;
    }

    /** Compares by protocol, then port. */
    @Override
    public int compareTo(Opening other) {
        return ORDER.compare(this, other);
    }
}
