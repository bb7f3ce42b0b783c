package io.aplomb.platform.network;

import io.aplomb.base.Bytes;
import io.aplomb.base.net.InternalPort;
import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.nftables.Batch;
import io.aplomb.linux.nftables.Expression;
import io.aplomb.linux.nftables.Expression.Base;
import io.aplomb.linux.nftables.Expression.Decide;
import io.aplomb.linux.nftables.Expression.Meta;
import io.aplomb.linux.nftables.Expression.MetaKey;
import io.aplomb.linux.nftables.Expression.Payload;
import io.aplomb.linux.nftables.Expression.Relation;
import io.aplomb.linux.nftables.Family;
import io.aplomb.linux.nftables.Hook;
import io.aplomb.linux.nftables.NfTables;
import io.aplomb.linux.nftables.Register;
import io.aplomb.linux.nftables.Verdict;
import io.aplomb.platform.compile.NetworkPolicy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The nftables table that closes the internal ports. It outlives the daemon. Not thread-safe.
 *
 * <p>Of TCP, it drops only the first packet of a connection. It thus needs no connection tracking,
 * and ignores an outgoing connection whose local port has the number of an internal one. A packet
 * that it accepts must still pass the machine's other tables.
 *
 * <p>Each packet for this machine is checked both before and after destination NAT. Docker
 * publishes a port by translating it to a container's address, and such a packet never reaches the
 * input hook. Another rule may instead translate a public port to an internal one. The first check
 * needs the kernel module nft_fib_inet, and is left out if the kernel lacks it.
 */
final class FirewallTable {
    private static final Logger LOG = LoggerFactory.getLogger(FirewallTable.class);
    private static final String TABLE = "aplomb-platform";
    private static final String INPUT = "input";
    private static final String PREROUTING = "prerouting";
    private static final String PORTS = "ports";

    /** Destination NAT has the priority -100 (nft(8), CHAINS), also for iptables. */
    private static final int BEFORE_TRANSLATION = -110;

    private static final Register VALUE = new Register(0);
    private static final Expression ACCEPT = new Decide(new Verdict.Accept());
    private static final int LOOPBACK_INDEX = 1;
    private static final byte IPV4 = 2;
    private static final byte IPV6 = 10;
    private static final byte TCP = 6;
    private static final byte UDP = 17;
    private static final byte SYN = 0x02;
    private static final byte SYN_AND_ACK = 0x12;

    /** IFNAMSIZ, the size of an interface's name with its final zeros. */
    private static final int NAME_BYTES = 16;

    // Offsets in the headers of IPv4, IPv6 and TCP.
    private static final int SOURCE_4 = 12;
    private static final int SOURCE_6 = 8;
    private static final int SOURCE_PORT = 0;
    private static final int DESTINATION_PORT = 2;
    private static final int FLAGS = 13;

    /** The senders that a port admits, and those that it admits only from the tunnel. */
    private record Admission(List<String> senders, List<String> tunneled) {}

    private final String device;
    private final Expression destinationType;
    private List<InternalPort> installed = List.of();
    private List<String> installedPeers = List.of();
    private int generation;

    /** Creates the object for a machine whose tunnel has a device of this name. */
    FirewallTable(String device) {
        this(device, new Expression.DestinationType(VALUE));
    }

    /** For tests, which replace the expression of nft_fib_inet by one that the kernel refuses. */
    FirewallTable(String device, Expression destinationType) {
        this.device = device;
        this.destinationType = destinationType;
    }

    /**
     * Replaces the table if the ports have changed, or if any program has changed the ruleset.
     * Without ports, it removes the table.
     *
     * @param peers the addresses whose packets to a tunneled port must arrive through the tunnel
     */
    void enforce(List<InternalPort> ports, List<String> peers) throws IOException {
        if (ports.isEmpty() && installed.isEmpty()) {
            return;
        }
        try (NfTables tables = NfTables.open()) {
            int before = tables.generation();
            if (before != generation || !ports.equals(installed) || !peers.equals(installedPeers)) {
                if (ports.isEmpty()) {
                    tables.apply(new Batch().removeTable(Family.INET, TABLE));
                } else {
                    install(tables, ports, peers);
                }
                installed = ports;
                installedPeers = peers;
                generation = before + 1;
            }
        }
    }

    /** Tries both checks in one batch, so that a replacement never opens a published port. */
    private void install(NfTables tables, List<InternalPort> ports, List<String> peers)
            throws SystemCallException {
        try {
            tables.apply(withPrerouting(table(ports, peers)));
        } catch (SystemCallException refused) {
            tables.apply(table(ports, peers));
            if (refused.errno() != SystemCallException.ENOENT
                    && refused.errno() != SystemCallException.EOPNOTSUPP) {
                throw refused;
            }
            LOG.warn(
                    "the internal ports are closed, except those that Docker publishes, which need the kernel module nft_fib_inet: {}",
                    refused.getMessage());
        }
    }

    private Batch withPrerouting(Batch batch) {
        addBaseChain(batch, PREROUTING, Hook.Point.PREROUTING, BEFORE_TRANSLATION);
        add(
                batch,
                PREROUTING,
                destinationType,
                compare(Relation.EQUAL, inHostOrder(Expression.DestinationType.LOCAL)),
                new Decide(new Verdict.Goto(PORTS)));
        return batch;
    }

    private Batch table(List<InternalPort> ports, List<String> peers) {
        Batch batch =
                new Batch()
                        .clearTable(Family.INET, TABLE)
                        .addChain(Family.INET, TABLE, PORTS, null);
        addBaseChain(batch, INPUT, Hook.Point.INPUT, 0);
        add(batch, INPUT, new Decide(new Verdict.Goto(PORTS)));
        Map<Admission, String> chains = new HashMap<>();
        for (InternalPort port : ports) {
            String chain =
                    chains.computeIfAbsent(
                            new Admission(
                                    port.senders(),
                                    NetworkPolicy.isTunneled(port) ? peers : List.of()),
                            admission -> addSenders(batch, "senders" + chains.size(), admission));
            add(
                    batch,
                    PORTS,
                    new Meta(MetaKey.TRANSPORT_PROTOCOL, VALUE),
                    compare(Relation.EQUAL, port.protocol().equals("tcp") ? TCP : UDP),
                    new Payload(Base.TRANSPORT, DESTINATION_PORT, Short.BYTES, VALUE),
                    comparePort(Relation.AT_LEAST, port.first()),
                    comparePort(Relation.AT_MOST, port.last()),
                    new Decide(new Verdict.Goto(chain)));
        }
        return batch;
    }

    /** Adds a chain that accepts the loopback interface, and TCP except for its first packet. */
    private static void addBaseChain(Batch batch, String chain, Hook.Point point, int priority) {
        batch.addChain(
                Family.INET, TABLE, chain, new Hook(Hook.Type.FILTER, point, priority, true));
        add(
                batch,
                chain,
                new Meta(MetaKey.TRANSPORT_PROTOCOL, VALUE),
                compare(Relation.EQUAL, TCP),
                new Payload(Base.TRANSPORT, FLAGS, 1, VALUE),
                mask(SYN_AND_ACK),
                compare(Relation.NOT_EQUAL, SYN),
                ACCEPT);
        add(
                batch,
                chain,
                new Meta(MetaKey.INPUT_INTERFACE, VALUE),
                compare(Relation.EQUAL, inHostOrder(LOOPBACK_INDEX)),
                ACCEPT);
    }

    private static byte[] inHostOrder(int number) {
        return ByteBuffer.allocate(Integer.BYTES)
                .order(ByteOrder.nativeOrder())
                .putInt(number)
                .array();
    }

    /** Adds a chain that drops the packets of all other senders, and returns its name. */
    private String addSenders(Batch batch, String chain, Admission admission) {
        batch.addChain(Family.INET, TABLE, chain, null);
        // The answer to these source ports would bypass the tunnel, and could reach a forged
        // address.
        for (int port : TunnelRoutes.DIRECT_TCP_PORTS) {
            add(
                    batch,
                    chain,
                    new Meta(MetaKey.TRANSPORT_PROTOCOL, VALUE),
                    compare(Relation.EQUAL, TCP),
                    new Payload(Base.TRANSPORT, SOURCE_PORT, Short.BYTES, VALUE),
                    comparePort(Relation.EQUAL, port),
                    new Decide(new Verdict.Drop()));
        }
        byte[] name = Arrays.copyOf(device.getBytes(StandardCharsets.US_ASCII), NAME_BYTES);
        for (String peer : admission.tunneled()) {
            addFrom(
                    batch,
                    chain,
                    peer,
                    new Meta(MetaKey.INPUT_INTERFACE_NAME, VALUE),
                    compare(Relation.NOT_EQUAL, name),
                    new Expression.Counter(),
                    new Decide(new Verdict.Drop()));
        }
        admission.senders().forEach(sender -> addFrom(batch, chain, sender, ACCEPT));
        add(batch, chain, new Expression.Counter(), new Decide(new Verdict.Drop()));
        return chain;
    }

    /** Adds a rule for the packets from an address or a network. */
    private static void addFrom(Batch batch, String chain, String sender, Expression... rest) {
        IpNetwork network = Objects.requireNonNull(IpNetwork.parse(sender), sender);
        boolean v6 = network.address().v6();
        byte[] mask =
                (v6 ? IpAddress.v6(-1, -1) : IpAddress.v4(-1))
                        .masked(network.prefixBits())
                        .toBytes();
        List<Expression> rule =
                new ArrayList<>(
                        List.of(
                                new Meta(MetaKey.NETWORK_PROTOCOL, VALUE),
                                compare(Relation.EQUAL, v6 ? IPV6 : IPV4),
                                new Payload(
                                        Base.NETWORK, v6 ? SOURCE_6 : SOURCE_4, mask.length, VALUE),
                                mask(mask),
                                compare(Relation.EQUAL, network.address().toBytes())));
        rule.addAll(List.of(rest));
        batch.addRule(Family.INET, TABLE, chain, rule);
    }

    private static void add(Batch batch, String chain, Expression... rule) {
        batch.addRule(Family.INET, TABLE, chain, List.of(rule));
    }

    private static Expression mask(byte... bits) {
        return new Expression.Mask(VALUE, VALUE, Bytes.of(bits));
    }

    private static Expression compare(Relation relation, byte... value) {
        return new Expression.Compare(VALUE, relation, Bytes.of(value));
    }

    private static Expression comparePort(Relation relation, int port) {
        return compare(relation, (byte) (port >> Byte.SIZE), (byte) port);
    }
}
