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

    /** An interface identifier that no host may have (RFC 5453). */
    private static final long RESERVED_INTERFACE_ID = 0x0200_5EFF_FE00_0000L;

    /** Addresses for documentation (RFC 5737, RFC 3849), which normally take the default route. */
    private static final IpAddress REMOTE_V4 = IpAddress.v4(0xCB00_71FE);

    private static final IpAddress REMOTE_V6 = IpAddress.v6(0x2001_0DB8_FFFF_FFFFL, 1);

    private AddressCheck() {}

    /** Returns why it could not, if there is a reason. It blocks for a second at most. */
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
        int linkIndex = nearest.get().linkIndex();
        return user(address, network, isGateway(address), each -> answer(linkIndex, each))
                .map("the host %s uses it"::formatted);
    }

    /** A request for an address by ARP or neighbor discovery. */
    interface Request {
        /** Returns the link-layer address in the answer, if there is one. */
        Optional<String> send(IpAddress address) throws IOException, InterruptedException;
    }

    /**
     * Returns the host that has an address. A proxy answers for every address, also for one that no
     * host can have, so its answer shows nothing unless the address is the gateway's own.
     */
    static Optional<String> user(
            IpAddress address, IpNetwork network, boolean gateway, Request request)
            throws IOException, InterruptedException {
        Optional<String> answer = request.send(address);
        if (answer.isEmpty() || gateway || address.widthBits() - network.prefixBits() < 2) {
            return answer;
        }
        // Routers answer for the first address of an IPv6 network (RFC 4291 section 2.6.1).
        IpAddress first = network.address();
        IpAddress unused =
                address.v6()
                        ? IpAddress.v6(first.high(), first.low() | RESERVED_INTERFACE_ID)
                        : first;
        boolean isProxy =
                network.contains(unused)
                        && !unused.equals(address)
                        && request.send(unused).equals(answer);
        return isProxy ? Optional.empty() : answer;
    }

    private static boolean isGateway(IpAddress address) throws IOException {
        try (Neighbours neighbours = Neighbours.open()) {
            return neighbours
                    .gateway(address.v6() ? REMOTE_V6 : REMOTE_V4)
                    .equals(Optional.of(address));
        }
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

    private static Optional<String> answer(int linkIndex, IpAddress address)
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
