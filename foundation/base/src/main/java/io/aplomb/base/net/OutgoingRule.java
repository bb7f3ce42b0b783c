package io.aplomb.base.net;

import java.util.Optional;

/**
 * A rule for the destinations of a program. In a list, the first rule that matches decides, and a
 * destination that matches none is refused. Immutable.
 */
public sealed interface OutgoingRule {
    /** Allows all ports of a network. */
    record Network(IpNetwork network) implements OutgoingRule {
        @Override
        public String toString() {
            return network.toString();
        }
    }

    /** Allows or refuses a port of any address. */
    record Port(int port, boolean allowed) implements OutgoingRule {
        @Override
        public String toString() {
            return (allowed ? "" : "!") + port;
        }
    }

    /** Parses {@code NETWORK}, {@code PORT} or {@code !PORT}. */
    static Optional<OutgoingRule> parse(String text) {
        if (!text.matches("!?\\d{1,5}")) {
            return Optional.ofNullable(IpNetwork.parse(text)).map(Network::new);
        }
        int port = Integer.parseInt(text.replace("!", ""));
        return port > Character.MAX_VALUE
                ? Optional.empty()
                : Optional.of(new Port(port, !text.startsWith("!")));
    }
}
