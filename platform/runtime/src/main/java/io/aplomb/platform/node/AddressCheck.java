package io.aplomb.platform.node;

import io.aplomb.base.net.HostAddress;
import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import io.aplomb.host.time.Poll;
import io.aplomb.linux.netlink.InterfaceAddress;
import io.aplomb.linux.netlink.Neighbours;
import io.aplomb.linux.netlink.Network;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The check that this machine could take an address which moves by ARP or neighbor discovery. */
final class AddressCheck {
    /** RFC 5227 section 2.1.1 also sends three requests, because one can be lost. */
    private static final int REQUESTS = 3;

    /** A host on the same network answers within milliseconds. */
    private static final Duration ANSWER_LIMIT = Duration.ofMillis(150);

    private static final long POLL_MS = 25;

    private AddressCheck() {}

    /** Returns why it could not, if there is a reason. It blocks for half a second at most. */
    static Optional<String> problem(IpAddress address) throws IOException, InterruptedException {
        List<InterfaceAddress> own;
        try (Network network = Network.open()) {
            own = network.addresses();
        }
        if (own.stream().anyMatch(each -> each.address().ip().equals(address))) {
            return Optional.of("one of its interfaces has that address already");
        }
        Optional<InterfaceAddress> nearest =
                own.stream()
                        .filter(each -> each.address().ip().v6() == address.v6())
                        .filter(each -> network(each.address()).contains(address))
                        .max(Comparator.comparingInt(each -> each.address().prefixBits()));
        if (nearest.isEmpty()) {
            return Optional.of("none of its interfaces is on a network that contains it");
        }
        IpNetwork network = network(nearest.get().address());
        if (isBroadcast(address, network)) {
            return Optional.of("it is the broadcast address of " + network);
        }
        return user(nearest.get().linkIndex(), address).map("the host %s uses it"::formatted);
    }

    private static IpNetwork network(HostAddress host) {
        return new IpNetwork(host.ip().masked(host.prefixBits()), host.prefixBits());
    }

    private static boolean isBroadcast(IpAddress address, IpNetwork network) {
        int hostBits = address.widthBits() - network.prefixBits();
        return !address.v6()
                && hostBits > 1
                && Integer.numberOfTrailingZeros(~address.lowBits()) >= hostBits;
    }

    private static Optional<String> user(int linkIndex, IpAddress address)
            throws IOException, InterruptedException {
        try (Neighbours neighbours = Neighbours.open()) {
            for (int i = 0; i < REQUESTS; i++) {
                neighbours.resolveAgain(linkIndex, address);
                for (Poll poll = new Poll(ANSWER_LIMIT, POLL_MS); poll.pause(); ) {
                    Optional<String> answer = neighbours.reachableAt(linkIndex, address);
                    if (answer.isPresent()) {
                        return answer;
                    }
                }
            }
            return Optional.empty();
        }
    }
}
