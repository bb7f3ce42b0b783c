package io.aplomb.base.net;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A port, or an inclusive range of ports, that only some senders may reach. Immutable.
 *
 * @param protocol {@code tcp} or {@code udp}
 * @param senders addresses and networks, in the syntax of {@link IpNetwork#parse}
 */
public record InternalPort(String protocol, int first, int last, List<String> senders) {
    /** Sorts the senders, and removes duplicates. */
    public InternalPort {
        senders = senders.stream().distinct().sorted().toList();
    }

    /** Returns a TCP port without senders. */
    public static InternalPort tcp(int port) {
        return new InternalPort("tcp", port, port, List.of());
    }

    /** Returns a UDP port without senders. */
    public static InternalPort udp(int port) {
        return new InternalPort("udp", port, port, List.of());
    }

    /** Returns a copy that also admits some other senders. */
    public InternalPort admitting(Collection<String> others) {
        return new InternalPort(
                protocol, first, last, Stream.concat(senders.stream(), others.stream()).toList());
    }

    /** Returns one entry for each port or range, with the senders of all its entries. */
    public static List<InternalPort> merge(Collection<InternalPort> ports) {
        Map<InternalPort, InternalPort> merged =
                new TreeMap<>(
                        Comparator.comparing(InternalPort::protocol)
                                .thenComparingInt(InternalPort::first)
                                .thenComparingInt(InternalPort::last));
        ports.forEach(
                port -> merged.merge(port, port, (known, _) -> known.admitting(port.senders)));
        return List.copyOf(merged.values());
    }
}
