package io.aplomb.databases.server;

import io.aplomb.base.hash.Digest;
import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.Option;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The settings that all servers and the arbitrator of a Galera cluster must share. Thread-safe. */
public record GaleraGroup(Environment environment) {
    /** With less, an ordinary stall of a server's group thread would exclude it. */
    private static final Duration MIN_SUSPECT_TIMEOUT = Duration.ofSeconds(1);

    /** The keepalives, checks and retransmissions in one suspect timeout. Galera requires three. */
    private static final int PERIODS_PER_TIMEOUT = 8;

    /** Returns the name of the group in the current generation. */
    public String name() {
        // Galera takes 31 characters.
        return "aplomb-"
                + environment.settings().number(Option.GROUP_PORT)
                + "-"
                + Math.max(1, environment.set().component().generation());
    }

    /** Returns the address through which a member finds the servers. */
    public String address() {
        return environment.set().members().stream()
                .map(Member::node)
                .filter(node -> !node.equals(environment.node()))
                .map(node -> endpoint(node, 0))
                .collect(Collectors.joining(",", "gcomm://", ""));
    }

    /**
     * Returns an address and a port of a node.
     *
     * @param offset 0 for the group, 1 for incremental and 2 for full state transfers
     */
    public String endpoint(String node, int offset) {
        String address = environment.address(node);
        return (address.contains(":") ? "[" + address + "]" : address)
                + ":"
                + (environment.settings().number(Option.GROUP_PORT) + offset);
    }

    /** Returns the key and the certificate with which the members recognize each other, as PEM. */
    public String credentials() throws IOException {
        return environment.secret(environment.settings().replicationSecret());
    }

    /** Returns a text by which nodes can compare their {@link #credentials}. */
    public static String digest(String credentials) {
        return Digest.SHA_256.hex(credentials);
    }

    /**
     * Returns the provider's options for this node.
     *
     * @param credentials the file that holds the {@link #credentials}
     */
    public String providerOptions(Path credentials) {
        Duration suspect = Collections.max(List.of(environment.silence(), MIN_SUSPECT_TIMEOUT));
        Duration period = suspect.dividedBy(PERIODS_PER_TIMEOUT);
        return String.join(
                ";",
                "gmcast.listen_addr=ssl://" + endpoint(environment.node(), 0),
                "gmcast.peer_timeout=" + seconds(suspect),
                "evs.keepalive_period=" + seconds(period),
                "evs.inactive_check_period=" + seconds(period),
                "evs.join_retrans_period=" + seconds(period),
                "evs.suspect_timeout=" + seconds(suspect),
                "evs.install_timeout=" + seconds(suspect.multipliedBy(2)),
                "evs.inactive_timeout=" + seconds(suspect.multipliedBy(3)),
                // The election, not the servers, decides how a primary component is restored.
                "pc.recovery=false",
                "socket.ssl=yes",
                "socket.ssl_key=" + credentials,
                "socket.ssl_cert=" + credentials,
                "socket.ssl_ca=" + credentials);
    }

    /**
     * Formats a duration in seconds, for Galera's options. {@link Duration#toString} would use
     * minutes, and Galera's parser is not that of ISO 8601.
     */
    private static String seconds(Duration duration) {
        return String.format(Locale.ROOT, "PT%.3fS", duration.toMillis() / 1000.0);
    }
}
