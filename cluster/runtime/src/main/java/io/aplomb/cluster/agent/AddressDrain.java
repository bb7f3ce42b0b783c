package io.aplomb.cluster.agent;

import io.aplomb.base.Bytes;
import io.aplomb.base.net.IpAddress;
import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.nftables.Batch;
import io.aplomb.linux.nftables.Expression;
import io.aplomb.linux.nftables.Family;
import io.aplomb.linux.nftables.Hook;
import io.aplomb.linux.nftables.NfTables;
import io.aplomb.linux.nftables.Register;
import io.aplomb.linux.nftables.Verdict;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A pause before an address is removed, in which its TCP connections can finish. The kernel drops
 * attempts to open new ones, which the clients repeat after a second (RFC 6298 section 2.1), and
 * then reach the address's next owner. The filter ends with {@link #close}, or with this process.
 */
final class AddressDrain implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AddressDrain.class);
    private static final String CHAIN = "input";
    private static final Register VALUE = new Register(0);
    private static final int V4_DESTINATION_OFFSET = 16;
    private static final int V6_DESTINATION_OFFSET = 24;
    private static final int TCP = 6;
    private static final int FLAGS_OFFSET = 13;
    private static final int SYN = 0x02;
    private static final int ACK = 0x10;

    private @Nullable NfTables tables;

    /** Installs the filter, and waits. If the kernel refuses it, this returns at once. */
    void pause(IpAddress ip, long durationMs) {
        try {
            NfTables open = NfTables.open();
            tables = open;
            open.apply(filter(ip));
            Thread.sleep(durationMs);
        } catch (SystemCallException refused) {
            LOG.warn("the connections to {} are not drained: {}", ip, refused.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static Batch filter(IpAddress ip) {
        Family family = ip.v6() ? Family.IP6 : Family.IP;
        byte[] address = ip.toBytes();
        String table = "aplomb_drain_" + HexFormat.of().formatHex(address);
        int offset = ip.v6() ? V6_DESTINATION_OFFSET : V4_DESTINATION_OFFSET;
        List<Expression> rule =
                List.of(
                        new Expression.Payload(
                                Expression.Base.NETWORK, offset, address.length, VALUE),
                        is(Bytes.of(address)),
                        new Expression.Meta(Expression.MetaKey.TRANSPORT_PROTOCOL, VALUE),
                        is(oneByte(TCP)),
                        new Expression.Payload(Expression.Base.TRANSPORT, FLAGS_OFFSET, 1, VALUE),
                        new Expression.Mask(VALUE, VALUE, oneByte(SYN | ACK)),
                        is(oneByte(SYN)),
                        new Expression.Decide(new Verdict.Drop()));
        return new Batch()
                .addOwnedTable(family, table)
                .addChain(
                        family, table, CHAIN, new Hook(Hook.Type.FILTER, Hook.Point.INPUT, 0, true))
                .addRule(family, table, CHAIN, rule);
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
