package io.aplomb.vip.node;

import io.aplomb.base.Bytes;
import io.aplomb.base.net.IpAddress;
import io.aplomb.linux.nftables.Batch;
import io.aplomb.linux.nftables.Expression;
import io.aplomb.linux.nftables.Expression.Compare;
import io.aplomb.linux.nftables.Expression.Decide;
import io.aplomb.linux.nftables.Expression.Lookup;
import io.aplomb.linux.nftables.Expression.Meta;
import io.aplomb.linux.nftables.Expression.MetaKey;
import io.aplomb.linux.nftables.Expression.Payload;
import io.aplomb.linux.nftables.Expression.Relation;
import io.aplomb.linux.nftables.Family;
import io.aplomb.linux.nftables.Hook;
import io.aplomb.linux.nftables.Register;
import io.aplomb.linux.nftables.SetElement;
import io.aplomb.linux.nftables.SetSpec;
import io.aplomb.linux.nftables.Verdict;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Builder of the nftables rules for {@code no_accept}. They drop packets to and from the virtual
 * addresses, except neighbour solicitations and advertisements (RFC 9568 section 6.4.3). The rules
 * match keepalived's, but use one table for both families.
 *
 * <p>A link-local address is matched together with its interface.
 */
final class AcceptRules {

    private static final String V4 = "addresses_v4";
    private static final String V6 = "addresses_v6";
    private static final String LINK_LOCAL = "addresses_link_local";

    /** Runs before the standard filter chains, as in keepalived. */
    private static final int PRIORITY = -1;

    private static final Register FIRST = new Register(0);
    private static final Register AFTER_V6 = new Register(4);

    private static final int NFPROTO_IPV4 = 2;
    private static final int NFPROTO_IPV6 = 10;
    private static final int ICMPV6 = 58;
    private static final int NEIGHBOUR_SOLICITATION = 135;
    private static final int NEIGHBOUR_ADVERTISEMENT = 136;

    private static final int V4_SOURCE_OFFSET = 12;
    private static final int V4_DESTINATION_OFFSET = 16;
    private static final int V6_SOURCE_OFFSET = 8;
    private static final int V6_DESTINATION_OFFSET = 24;

    private static final long LINK_LOCAL_BITS = 0xfe80_0000_0000_0000L;
    private static final long LINK_LOCAL_MASK = 0xffc0_0000_0000_0000L;

    private AcceptRules() {}

    /** Blocked address with its interface. */
    record BlockedAddress(IpAddress address, int linkIndex) {

        private boolean isLinkLocal() {
            return address.v6() && (address.high() & LINK_LOCAL_MASK) == LINK_LOCAL_BITS;
        }
    }

    /** Populates an empty table. */
    static void fill(Batch batch, String table, Collection<BlockedAddress> blocked) {
        addSet(batch, table, SetSpec.of(V4, SetSpec.Type.IPV4), elements(blocked, V4));
        addSet(batch, table, SetSpec.of(V6, SetSpec.Type.IPV6), elements(blocked, V6));
        SetSpec.Type onLink =
                SetSpec.Type.concatenation(SetSpec.Type.IPV6, SetSpec.Type.INTERFACE_INDEX);
        addSet(batch, table, SetSpec.of(LINK_LOCAL, onLink), elements(blocked, LINK_LOCAL));
        batch.addChain(Family.INET, table, "in", hook(Hook.Point.INPUT));
        batch.addChain(Family.INET, table, "out", hook(Hook.Point.OUTPUT));
        rules(batch, table, "in", true);
        rules(batch, table, "out", false);
    }

    private static Hook hook(Hook.Point point) {
        return new Hook(Hook.Type.FILTER, point, PRIORITY, true);
    }

    private static void addSet(Batch batch, String table, SetSpec set, List<SetElement> elements) {
        batch.addSet(Family.INET, table, set);
        batch.addElements(Family.INET, table, set.name(), elements);
    }

    private static List<SetElement> elements(Collection<BlockedAddress> blocked, String set) {
        List<Bytes> keys = new ArrayList<>();
        for (BlockedAddress each : blocked) {
            String own = each.isLinkLocal() ? LINK_LOCAL : each.address().v6() ? V6 : V4;
            Bytes key = each.isLinkLocal() ? keyOnLink(each) : Bytes.of(each.address().toBytes());
            if (own.equals(set) && !keys.contains(key)) {
                keys.add(key);
            }
        }
        return keys.stream().<SetElement>map(SetElement.Member::new).toList();
    }

    private static Bytes keyOnLink(BlockedAddress blocked) {
        byte[] address = blocked.address().toBytes();
        return Bytes.of(
                ByteBuffer.allocate(address.length + Integer.BYTES)
                        .order(ByteOrder.nativeOrder())
                        .put(address)
                        .putInt(blocked.linkIndex())
                        .array());
    }

    private static void rules(Batch batch, String table, String chain, boolean in) {
        int v4 = in ? V4_DESTINATION_OFFSET : V4_SOURCE_OFFSET;
        int v6 = in ? V6_DESTINATION_OFFSET : V6_SOURCE_OFFSET;
        MetaKey link = in ? MetaKey.INPUT_INTERFACE : MetaKey.OUTPUT_INTERFACE;
        rule(batch, table, chain, neighbourDiscovery());
        rule(batch, table, chain, drop(NFPROTO_IPV4, V4, network(v4, 4)));
        rule(batch, table, chain, drop(NFPROTO_IPV6, V6, network(v6, 16)));
        rule(
                batch,
                table,
                chain,
                drop(NFPROTO_IPV6, LINK_LOCAL, network(v6, 16), new Meta(link, AFTER_V6)));
    }

    private static void rule(Batch batch, String table, String chain, List<Expression> steps) {
        batch.addRule(Family.INET, table, chain, steps);
    }

    private static List<Expression> neighbourDiscovery() {
        return List.of(
                new Meta(MetaKey.NETWORK_PROTOCOL, FIRST),
                is(Relation.EQUAL, NFPROTO_IPV6),
                new Meta(MetaKey.TRANSPORT_PROTOCOL, FIRST),
                is(Relation.EQUAL, ICMPV6),
                new Payload(Expression.Base.TRANSPORT, 0, 1, FIRST),
                is(Relation.AT_LEAST, NEIGHBOUR_SOLICITATION),
                is(Relation.AT_MOST, NEIGHBOUR_ADVERTISEMENT),
                new Decide(new Verdict.Accept()));
    }

    private static List<Expression> drop(int protocol, String set, Expression... key) {
        List<Expression> steps = new ArrayList<>();
        steps.add(new Meta(MetaKey.NETWORK_PROTOCOL, FIRST));
        steps.add(is(Relation.EQUAL, protocol));
        steps.addAll(List.of(key));
        steps.add(Lookup.in(set, FIRST));
        steps.add(new Decide(new Verdict.Drop()));
        return steps;
    }

    private static Expression network(int offset, int bytes) {
        return new Payload(Expression.Base.NETWORK, offset, bytes, FIRST);
    }

    private static Expression is(Relation relation, int b) {
        return new Compare(FIRST, relation, Bytes.of(new byte[] {(byte) b}));
    }
}
