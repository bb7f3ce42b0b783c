package io.aplomb.doctor.facts;

import java.util.Comparator;

/**
 * What others must reach this machine by.
 *
 * @param protocol as the packet filter names it: {@code tcp}, {@code udp}, {@code vrrp}
 * @param port 0 for protocols without
 * @param user who needs it, for people
 */
public record Opening(String protocol, int port, String user) implements Comparable<Opening> {

    private static final Comparator<Opening> ORDER =
            Comparator.comparing(Opening::protocol).thenComparingInt(Opening::port);

    /** For people: {@code tcp 80}. */
    public String text() {
        return port == 0 ? protocol : protocol + " " + port;
    }

    /** By protocol and port. */
    @Override
    public int compareTo(Opening other) {
        return ORDER.compare(this, other);
    }
}
