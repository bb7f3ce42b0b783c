package io.aplomb.balancer.expr.pattern;

import io.aplomb.balancer.expr.value.Value;
import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Index of networks, searched with one lookup per prefix length in use, longest first. Addresses of
 * the other family are compared as described in manual section 7.1.6.
 */
final class NetworkIndex<T> implements PatternIndex<T> {

    private static final Pattern OCTAL_PART = Pattern.compile("(?<![^.])0[0-7]{2,3}(?![^./])");

    private final Map<Integer, Map<IpAddress, T>> v4ByLength =
            new ConcurrentSkipListMap<>(Comparator.reverseOrder());
    private final Map<Integer, Map<IpAddress, T>> v6ByLength =
            new ConcurrentSkipListMap<>(Comparator.reverseOrder());
    private final List<Sparse<T>> sparse = new CopyOnWriteArrayList<>();
    private boolean hasDuplicates;

    /** IPv4 pattern with a non-contiguous mask. These are tried in order after the networks. */
    private record Sparse<T>(IpAddress address, IpAddress mask, T payload) {
        static <T> Sparse<T> of(String pattern, T payload) throws BadPatternException {
            int slash = pattern.indexOf('/');
            IpAddress address = slash < 0 ? null : IpAddress.parse(pattern.substring(0, slash));
            IpAddress mask = IpAddress.parse(pattern.substring(slash + 1));
            if (address == null || mask == null || address.v6() || mask.v6()) {
                throw new BadPatternException(
                        "'" + pattern + "' is not a valid IPv4 or IPv6 address");
            }
            return new Sparse<>(address.masked(mask), mask, payload);
        }
    }

    @Override
    public void add(String pattern, T payload) throws BadPatternException {
        IpNetwork network = network(pattern);
        if (network == null) {
            sparse.add(Sparse.of(pattern, payload));
            return;
        }
        hasDuplicates |=
                family(network)
                                .computeIfAbsent(
                                        network.prefixBits(), _ -> new ConcurrentHashMap<>())
                                .putIfAbsent(network.address(), payload)
                        != null;
    }

    @Override
    public @Nullable T find(Value value) {
        if (!(value instanceof Value.IpValue(IpAddress address))) {
            return null;
        }
        IpAddress v4 = v4ByLength.isEmpty() ? null : address.toV4();
        T found = v4 == null ? null : find(v4ByLength, v4);
        if (found == null && !v6ByLength.isEmpty()) {
            found = find(v6ByLength, address.toV6());
        }
        return found != null || sparse.isEmpty() ? found : findSparse(address.toV4());
    }

    private @Nullable T findSparse(@Nullable IpAddress v4) {
        for (Sparse<T> each : sparse) {
            if (v4 != null && v4.masked(each.mask).equals(each.address)) {
                return each.payload;
            }
        }
        return null;
    }

    @Override
    public boolean remove(String pattern) {
        IpNetwork network = hasDuplicates ? null : network(pattern);
        Map<IpAddress, T> bucket =
                network == null ? null : family(network).get(network.prefixBits());
        if (network != null && bucket != null) {
            bucket.remove(network.address());
        }
        return network != null;
    }

    private Map<Integer, Map<IpAddress, T>> family(IpNetwork network) {
        return network.address().v6() ? v6ByLength : v4ByLength;
    }

    private @Nullable T find(Map<Integer, Map<IpAddress, T>> byLength, IpAddress address) {
        for (Map.Entry<Integer, Map<IpAddress, T>> entry : byLength.entrySet()) {
            T found = entry.getValue().get(address.masked(entry.getKey()));
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    /**
     * Parses a network. Like HAProxy and inet_aton(3), reads a part with a leading zero as octal:
     * 010 is 8.
     */
    private static @Nullable IpNetwork network(String pattern) {
        return IpNetwork.parse(
                OCTAL_PART
                        .matcher(pattern)
                        .replaceAll(part -> Integer.toString(Integer.parseInt(part.group(), 8))));
    }
}
