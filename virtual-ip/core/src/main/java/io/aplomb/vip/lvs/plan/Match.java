package io.aplomb.vip.lvs.plan;

import io.aplomb.base.net.IpAddress;
import io.aplomb.vip.model.VirtualServer.Protocol;
import java.util.Locale;

/** Selector for the incoming packets that belong to a service. */
public sealed interface Match {

    boolean v6();

    /**
     * Returns a unique name for nftables objects and messages, made of characters that nft(8)
     * accepts.
     */
    String name();

    /**
     * Inclusive range of addresses.
     *
     * @param port 0 for all ports
     */
    record Addresses(Protocol protocol, IpAddress first, IpAddress last, int port)
            implements Match {

        @Override
        public boolean v6() {
            return first.v6();
        }

        public boolean isSingleAddress() {
            return first.equals(last);
        }

        @Override
        public String name() {
            String range = isSingleAddress() ? first.toString() : first + "-" + last;
            return "%s-%s-%d"
                    .formatted(
                            protocol.name().toLowerCase(Locale.ROOT),
                            range.replace(':', '_'),
                            port);
        }
    }

    /** Packets with a firewall mark. */
    record Mark(long mark, boolean v6) implements Match {
        @Override
        public String name() {
            return "mark%s-%d".formatted(v6 ? "6" : "", mark);
        }
    }

    /** Returns the IP protocol number. */
    static int number(Protocol protocol) {
        return switch (protocol) {
            case TCP -> 6;
            case UDP -> 17;
            case SCTP -> 132;
        };
    }
}
