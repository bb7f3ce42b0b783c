package io.aplomb.cluster.agent;

import io.aplomb.base.Bytes;
import io.aplomb.base.net.IpAddress;
import io.aplomb.host.time.Poll;
import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.netlink.TcpSockets;
import io.aplomb.linux.nftables.Batch;
import io.aplomb.linux.nftables.Expression;
import io.aplomb.linux.nftables.Family;
import io.aplomb.linux.nftables.Hook;
import io.aplomb.linux.nftables.NfTables;
import io.aplomb.linux.nftables.Register;
import io.aplomb.linux.nftables.Verdict;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A pause before an address is removed or a server is stopped, in which its TCP connections can
 * finish. The kernel admits no new ones until {@link #close}, or the end of this process. If it
 * refuses the filter, there is no pause. Not thread-safe.
 */
public final class ConnectionDrain implements Preparation.Cleanup {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionDrain.class);
    private static final String CHAIN = "input";
    private static final Register VALUE = new Register(0);
    private static final int V4_DESTINATION_OFFSET = 16;
    private static final int V6_DESTINATION_OFFSET = 24;
    private static final int TCP = 6;
    private static final int PORT_OFFSET = 2;
    private static final int FLAGS_OFFSET = 13;
    private static final int SYN = 0x02;
    private static final int ACK = 0x10;

    private @Nullable NfTables tables;

    /**
     * Drains an address. Attempts to connect are dropped, so the clients repeat them after a second
     * (RFC 6298 section 2.1), and then reach the address's next owner.
     */
    void pause(IpAddress ip, long durationMs) {
        try {
            install(ip, "", List.of(new Expression.Decide(new Verdict.Drop())));
            Thread.sleep(durationMs);
        } catch (SystemCallException refused) {
            LOG.warn("the connections to {} are not drained: {}", ip, refused.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Resets the connections of an address that is about to be removed. A client that waits for a
     * response sends nothing, so it would not learn of the move from the next owner.
     */
    static void reset(IpAddress ip) {
        try {
            TcpSockets.abortOnAddress(InetAddress.getByAddress(ip.toBytes()));
        } catch (IOException refused) {
            LOG.warn("the connections to {} are not reset: {}", ip, refused.getMessage());
        }
    }

    /**
     * Drains a server, until it has no connection or a time has passed. Attempts to connect are
     * refused, so a load balancer turns to another server at once.
     */
    public void awaitIdle(IpAddress ip, int port, Duration limit) {
        Bytes number = Bytes.of(new byte[] {(byte) (port >> Byte.SIZE), (byte) port});
        try {
            install(
                    ip,
                    "_" + port,
                    List.of(
                            new Expression.Payload(
                                    Expression.Base.TRANSPORT, PORT_OFFSET, Short.BYTES, VALUE),
                            is(number),
                            new Expression.Reset()));
            if (!new Poll(limit).until(() -> !TcpSockets.isConnected(port))) {
                LOG.info("port {} still has connections after {} ms", port, limit.toMillis());
            }
        } catch (IOException refused) {
            LOG.warn("the connections to port {} are not drained: {}", port, refused.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Installs a rule that begins by selecting the attempts to connect to an address. */
    private void install(IpAddress ip, String suffix, List<Expression> rest)
            throws SystemCallException {
        Family family = ip.v6() ? Family.IP6 : Family.IP;
        byte[] address = ip.toBytes();
        String table = "aplomb_drain_" + HexFormat.of().formatHex(address) + suffix;
        int offset = ip.v6() ? V6_DESTINATION_OFFSET : V4_DESTINATION_OFFSET;
        List<Expression> rule =
                new ArrayList<>(
                        List.of(
                                new Expression.Payload(
                                        Expression.Base.NETWORK, offset, address.length, VALUE),
                                is(Bytes.of(address)),
                                new Expression.Meta(Expression.MetaKey.TRANSPORT_PROTOCOL, VALUE),
                                is(oneByte(TCP)),
                                new Expression.Payload(
                                        Expression.Base.TRANSPORT, FLAGS_OFFSET, 1, VALUE),
                                new Expression.Mask(VALUE, VALUE, oneByte(SYN | ACK)),
                                is(oneByte(SYN))));
        rule.addAll(rest);
        NfTables open = NfTables.open();
        tables = open;
        open.apply(
                new Batch()
                        .addOwnedTable(family, table)
                        .addChain(
                                family,
                                table,
                                CHAIN,
                                new Hook(Hook.Type.FILTER, Hook.Point.INPUT, 0, true))
                        .addRule(family, table, CHAIN, rule));
    }

    private static Expression is(Bytes value) {
        return new Expression.Compare(VALUE, Expression.Relation.EQUAL, value);
    }

    private static Bytes oneByte(int value) {
        return Bytes.of(new byte[] {(byte) value});
    }

    @Override
    public void close() {
        if (tables != null) {
            tables.close();
        }
    }
}
