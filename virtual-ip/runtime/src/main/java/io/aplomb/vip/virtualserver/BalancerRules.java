package io.aplomb.vip.virtualserver;

import io.aplomb.base.Bytes;
import io.aplomb.base.net.IpAddress;
import io.aplomb.linux.nftables.Batch;
import io.aplomb.linux.nftables.Expression;
import io.aplomb.linux.nftables.Expression.Lookup;
import io.aplomb.linux.nftables.Expression.Payload;
import io.aplomb.linux.nftables.Family;
import io.aplomb.linux.nftables.Register;
import io.aplomb.linux.nftables.SetElement;
import io.aplomb.linux.nftables.SetSpec;
import io.aplomb.linux.nftables.Verdict;
import io.aplomb.vip.lvs.plan.Balancer;
import io.aplomb.vip.lvs.plan.Balancer.Destination;
import io.aplomb.vip.lvs.plan.Balancer.HashKey;
import io.aplomb.vip.lvs.plan.Balancer.Picker;
import io.aplomb.vip.model.VirtualServer.Persistence;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Builder of the nftables rules for one balancer. In nft(8) syntax:
 *
 * <pre>
 *   chain SERVICE {
 *     ip saddr @stay-SERVER goto SERVER        with persistence, one for each server
 *     numgen inc mod N vmap @pick-SERVICE      or numgen random, or jhash of the packet
 *   }
 *   chain SERVER {
 *     update @stay-SERVER { ip saddr }         with persistence
 *     dnat to ADDRESS:PORT
 *   }
 * </pre>
 *
 * <p>A server's chain and persistence set exist while it is in the pool, so a returning server
 * starts without clients, as in IPVS. It still receives connections when its set is full.
 */
final class BalancerRules {

    /** Maximum number of persistent clients per server. An entry takes a few hundred bytes. */
    private static final int MAX_PERSISTENT_CLIENTS = 1 << 20;

    /**
     * Arbitrary, but identical on all machines so that a client keeps its server after a failover.
     */
    private static final int SEED = 0x0ba1a4ce;

    private static final int V4_SOURCE = 12;
    private static final int V4_DESTINATION = 16;
    private static final int V6_SOURCE = 8;
    private static final int V6_DESTINATION = 24;
    private static final int V4_BYTES = 4;
    private static final int V6_BYTES = 16;
    private static final int WORD = 4;
    private static final int PORT_BYTES = 2;

    /** Holds an address, optionally followed by a port: five register slots in total. */
    private static final Register ADDRESS = new Register(0);

    private static final Register INDEX = new Register(6);

    private final String table;
    private final Balancer balancer;
    private final Family family;
    private final boolean v6;

    BalancerRules(String table, Balancer balancer) {
        this.table = table;
        this.balancer = balancer;
        this.v6 = balancer.match().v6();
        this.family = v6 ? Family.IP6 : Family.IP;
    }

    private String chain() {
        return balancer.match().name();
    }

    private String selectionMapName() {
        return "pick-" + chain();
    }

    private String chain(Destination server) {
        String address = server.address().toString().replace(':', '_');
        return "%s-to-%s-%d".formatted(chain(), address, server.port());
    }

    private String persistenceSetName(Destination server) {
        return "stay-" + chain(server);
    }

    /** Creates the service's empty chain. */
    void create(Batch batch) {
        batch.addChain(family, table, chain(), null);
    }

    /**
     * Replaces the rules.
     *
     * @param before the balancer whose rules are installed, or null
     */
    void fill(Batch batch, @Nullable Balancer before) {
        Map<String, Destination> removed = new HashMap<>();
        if (before != null) {
            batch.flushChain(family, table, chain());
            if (hasServers(before)) {
                batch.deleteSet(family, table, selectionMapName());
            }
            before.destinations().forEach(server -> removed.put(chain(server), server));
        }
        for (Destination server : balancer.destinations()) {
            if (removed.remove(chain(server)) == null) {
                add(batch, server);
            }
        }
        removed.values().forEach(server -> remove(batch, server));
        Persistence persistence = balancer.persistence();
        if (persistence != null) {
            for (Destination server : balancer.destinations()) {
                List<Expression> steps = new ArrayList<>(client(persistence));
                steps.add(Lookup.in(persistenceSetName(server), ADDRESS));
                steps.add(new Expression.Decide(new Verdict.Goto(chain(server))));
                batch.addRule(family, table, chain(), steps);
            }
        }
        if (hasServers(balancer)) {
            slots(batch);
            batch.addRule(family, table, chain(), selectionExpressions());
        }
    }

    private static boolean hasServers(Balancer one) {
        return !(one.picker() instanceof Picker.Reject);
    }

    private void add(Batch batch, Destination server) {
        batch.addChain(family, table, chain(server), null);
        Persistence persistence = balancer.persistence();
        if (persistence != null) {
            long timeoutMs = TimeUnit.NANOSECONDS.toMillis(persistence.timeoutNs());
            SetSpec clients =
                    new SetSpec(
                            persistenceSetName(server),
                            v6 ? SetSpec.Type.IPV6 : SetSpec.Type.IPV4,
                            null,
                            false,
                            true,
                            timeoutMs,
                            MAX_PERSISTENT_CLIENTS);
            batch.addSet(family, table, clients);
            List<Expression> steps = new ArrayList<>(client(persistence));
            steps.add(
                    new Expression.DynamicSet(
                            Expression.DynamicSetOperation.UPDATE,
                            persistenceSetName(server),
                            ADDRESS,
                            null,
                            timeoutMs));
            batch.addRule(family, table, chain(server), steps);
        }
        batch.addRule(family, table, chain(server), dnatExpressions(server));
    }

    private void remove(Batch batch, Destination server) {
        batch.flushChain(family, table, chain(server));
        batch.deleteChain(family, table, chain(server));
        if (balancer.persistence() != null) {
            batch.deleteSet(family, table, persistenceSetName(server));
        }
    }

    private List<Expression> dnatExpressions(Destination server) {
        List<Expression> steps = new ArrayList<>();
        steps.add(new Expression.Immediate(ADDRESS, Bytes.of(server.address().toBytes())));
        if (server.port() == 0) {
            steps.add(new Expression.DestinationNat(family, ADDRESS, null));
            return steps;
        }
        byte[] port = {(byte) (server.port() >>> 8), (byte) server.port()};
        steps.add(new Expression.Immediate(INDEX, Bytes.of(port)));
        steps.add(new Expression.DestinationNat(family, ADDRESS, INDEX));
        return steps;
    }

    private void slots(Batch batch) {
        boolean ranges = balancer.picker() instanceof Picker.WeightedRandom;
        batch.addSet(
                family,
                table,
                new SetSpec(
                        selectionMapName(),
                        ranges ? SetSpec.Type.INTEGER : SetSpec.Type.MARK,
                        SetSpec.Type.VERDICT,
                        ranges,
                        false,
                        0,
                        0));
        Map<Integer, Verdict> bySlot = new HashMap<>();
        balancer.destinations()
                .forEach(server -> bySlot.put(server.slot(), new Verdict.Goto(chain(server))));
        List<SetElement> elements = new ArrayList<>();
        switch (balancer.picker()) {
            case Picker.Reject _ -> {}
            case Picker.RoundRobin(List<Integer> slots) -> indexed(slots, bySlot, elements);
            case Picker.Hashed hashed -> indexed(hashed.buckets(), bySlot, elements);
            case Picker.WeightedRandom random -> {
                int from = 0;
                for (int i = 0; i < random.slots().size(); i++) {
                    elements.add(decision(networkOrder(from), bySlot, random.slots().get(i)));
                    from += random.shares().get(i);
                    elements.add(new SetElement.RangeEnd(networkOrder(from)));
                }
            }
        }
        batch.addElements(family, table, selectionMapName(), elements);
    }

    private static void indexed(
            List<Integer> slots, Map<Integer, Verdict> bySlot, List<SetElement> elements) {
        for (int i = 0; i < slots.size(); i++) {
            elements.add(decision(number(i), bySlot, slots.get(i)));
        }
    }

    private static SetElement decision(Bytes key, Map<Integer, Verdict> bySlot, int slot) {
        return new SetElement.Decision(key, bySlot.getOrDefault(slot, new Verdict.Return()));
    }

    /** Loads the client's address, masked to the persistence granularity. */
    private List<Expression> client(Persistence persistence) {
        List<Expression> steps = new ArrayList<>();
        steps.add(source());
        if (persistence.maskBits() < addressBytes() * Byte.SIZE) {
            IpAddress all = v6 ? IpAddress.v6(-1, -1) : IpAddress.v4(-1);
            Bytes mask = Bytes.of(all.masked(persistence.maskBits()).toBytes());
            steps.add(new Expression.Mask(ADDRESS, ADDRESS, mask));
        }
        return steps;
    }

    private List<Expression> selectionExpressions() {
        List<Expression> steps = new ArrayList<>();
        switch (balancer.picker()) {
            case Picker.Reject _ -> {}
            case Picker.RoundRobin(List<Integer> slots) ->
                    steps.add(
                            new Expression.Number(
                                    Expression.Numbering.INCREMENTAL, slots.size(), INDEX));
            case Picker.WeightedRandom random -> {
                steps.add(
                        new Expression.Number(Expression.Numbering.RANDOM, random.total(), INDEX));
                steps.add(new Expression.ToNetworkOrder(INDEX, INDEX));
            }
            case Picker.Hashed(HashKey key, List<Integer> buckets) -> {
                steps.addAll(hashed(key));
                int bytes = addressBytes() + (key == HashKey.SOURCE_AND_PORT ? WORD : 0);
                steps.add(new Expression.Hash(ADDRESS, bytes, buckets.size(), SEED, INDEX));
            }
        }
        steps.add(Lookup.decide(selectionMapName(), INDEX));
        return steps;
    }

    private List<Expression> hashed(HashKey key) {
        return switch (key) {
            case SOURCE -> List.of(source());
            case DESTINATION -> List.of(destination(family, ADDRESS));
            case SOURCE_AND_PORT ->
                    List.of(
                            source(),
                            new Payload(
                                    Expression.Base.TRANSPORT,
                                    0,
                                    PORT_BYTES,
                                    new Register(addressBytes() / WORD)));
        };
    }

    private Expression source() {
        return new Payload(
                Expression.Base.NETWORK, v6 ? V6_SOURCE : V4_SOURCE, addressBytes(), ADDRESS);
    }

    /** Loads the packet's destination address. */
    static Expression destination(Family family, Register to) {
        boolean v6 = family == Family.IP6;
        return new Payload(
                Expression.Base.NETWORK,
                v6 ? V6_DESTINATION : V4_DESTINATION,
                v6 ? V6_BYTES : V4_BYTES,
                to);
    }

    private int addressBytes() {
        return v6 ? V6_BYTES : V4_BYTES;
    }

    /** Encodes a number in host byte order, as used by numgen, hash and marks. */
    static Bytes number(int value) {
        return Bytes.of(
                ByteBuffer.allocate(WORD).order(ByteOrder.nativeOrder()).putInt(value).array());
    }

    /** Encodes a number in network byte order, as used by ranges. */
    private static Bytes networkOrder(int value) {
        return Bytes.of(ByteBuffer.allocate(WORD).putInt(value).array());
    }
}
