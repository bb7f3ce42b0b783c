package io.aplomb.linux.nftables;

import io.aplomb.linux.netlink.NetlinkMessage;
import io.aplomb.linux.netlink.NetlinkReply;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Ordered list of nftables changes that the kernel applies atomically: a packet sees either the old
 * or the new ruleset. The encoding is the same as that of nft(8). Not thread-safe.
 */
public final class Batch {

    private static final int BATCH_BEGIN = 16;
    private static final int BATCH_END = 17;
    private static final int SUBSYSTEM = 10 << 8;
    private static final int NEW_TABLE = 0;
    private static final int DELETE_TABLE = 2;
    private static final int NEW_CHAIN = 3;
    private static final int DELETE_CHAIN = 5;
    private static final int NEW_RULE = 6;
    private static final int DELETE_RULE = 8;
    private static final int NEW_SET = 9;
    private static final int DELETE_SET = 11;
    private static final int NEW_ELEMENTS = 12;

    private static final int CREATE = 0x400;
    private static final int APPEND = 0x800;

    /** NFT_TABLE_F_OWNER. */
    private static final int TABLE_OWNER = 2;

    private static final int SET_INTERVAL = 4;
    private static final int SET_MAP = 8;
    private static final int SET_TIMEOUT = 16;
    private static final int SET_DYNAMIC = 32;

    /** NFT_SET_ELEM_INTERVAL_END. */
    private static final int RANGE_END = 1;

    /**
     * Maximum elements per message. An attribute holds at most 65535 bytes, and an element takes
     * about 80.
     */
    private static final int ELEMENTS_PER_MESSAGE = 400;

    private final List<Change> changes = new ArrayList<>();
    private final Map<String, Integer> setIds = new HashMap<>();
    private int nextSetId;

    /** One message: a description, and an encoder that takes the sequence number. */
    private record Change(String text, IntFunction<byte[]> encoder) {}

    /** Adds a table unless it exists. */
    public Batch addTable(Family family, String table) {
        return add(
                "table " + table,
                message(NEW_TABLE, 0, family)
                        .attribute(1, table)
                        .attribute(2, ExpressionCodec.number(0)));
    }

    /**
     * Adds a table owned by the {@link NfTables} that applies the batch. The kernel removes the
     * table when that socket is closed or its process dies. Before Linux 5.12 the batch fails with
     * EOPNOTSUPP.
     */
    public Batch addOwnedTable(Family family, String table) {
        return add(
                "table " + table,
                message(NEW_TABLE, 0, family)
                        .attribute(1, table)
                        .attribute(2, ExpressionCodec.number(TABLE_OWNER)));
    }

    /**
     * Deletes a table and its content. Unlike with {@link #removeTable}, the batch fails with
     * ENOENT if the table does not exist.
     */
    public Batch deleteTable(Family family, String table) {
        return add("delete table " + table, message(DELETE_TABLE, 0, family).attribute(1, table));
    }

    /** Creates the table or empties the existing one. */
    public Batch clearTable(Family family, String table) {
        return addTable(family, table).deleteTable(family, table).addTable(family, table);
    }

    /** Removes the table if it exists. */
    public Batch removeTable(Family family, String table) {
        return addTable(family, table).deleteTable(family, table);
    }

    /**
     * Adds a chain.
     *
     * @param hook the hook of a base chain, or null for a chain that is only a jump target
     */
    public Batch addChain(Family family, String table, String chain, @Nullable Hook hook) {
        NetlinkMessage message =
                message(NEW_CHAIN, CREATE, family).attribute(1, table).attribute(3, chain);
        if (hook != null) {
            message.attribute(7, hook.type().keyword());
            if (!hook.accept()) {
                message.attribute(5, ExpressionCodec.number(0));
            }
            int at = message.beginNested(4 | NetlinkMessage.NESTED);
            message.attribute(1, ExpressionCodec.number(hook.point().number()));
            message.attribute(2, ExpressionCodec.number(hook.priority()));
            message.endNested(at);
        }
        return add("chain " + chain, message);
    }

    /** Deletes a chain, which must no longer be a jump target. */
    public Batch deleteChain(Family family, String table, String chain) {
        return add(
                "delete chain " + chain,
                message(DELETE_CHAIN, 0, family).attribute(1, table).attribute(3, chain));
    }

    /** Removes all rules of a chain. */
    public Batch flushChain(Family family, String table, String chain) {
        return add(
                "flush chain " + chain,
                message(DELETE_RULE, 0, family).attribute(1, table).attribute(2, chain));
    }

    /**
     * Appends a rule to a chain. Sets that it references must exist or come earlier in this batch.
     */
    public Batch addRule(Family family, String table, String chain, List<Expression> expressions) {
        List<Expression> steps = List.copyOf(expressions);
        NetlinkMessage message =
                message(NEW_RULE, CREATE | APPEND, family).attribute(1, table).attribute(2, chain);
        int list = message.beginNested(4 | NetlinkMessage.NESTED);
        ExpressionCodec codec = new ExpressionCodec(message, setIds);
        for (Expression step : steps) {
            int at = message.beginNested(1 | NetlinkMessage.NESTED);
            codec.expression(step);
            message.endNested(at);
        }
        return add("rule in chain " + chain, message.endNested(list));
    }

    /** Adds a set or map unless it exists. */
    public Batch addSet(Family family, String table, SetSpec set) {
        nextSetId++;
        setIds.put(set.name(), nextSetId);
        SetSpec.Type value = set.value();
        NetlinkMessage message =
                message(NEW_SET, CREATE, family).attribute(1, table).attribute(2, set.name());
        message.attribute(3, ExpressionCodec.number(flags(set)));
        message.attribute(4, ExpressionCodec.number(set.key().number()));
        message.attribute(5, ExpressionCodec.number(set.key().bytes()));
        if (value != null) {
            message.attribute(6, ExpressionCodec.number(value.number()));
            message.attribute(7, ExpressionCodec.number(value.bytes()));
        }
        message.attribute(10, ExpressionCodec.number(nextSetId));
        if (set.sizeLimit() > 0) {
            int at = message.beginNested(9 | NetlinkMessage.NESTED);
            message.attribute(1, ExpressionCodec.number(set.sizeLimit())).endNested(at);
        }
        if (set.timeoutMs() > 0) {
            message.attribute(11, ExpressionCodec.number(set.timeoutMs()));
        }
        return add("set " + set.name(), message);
    }

    private static int flags(SetSpec set) {
        int flags = set.value() == null ? 0 : SET_MAP;
        flags |= set.interval() ? SET_INTERVAL : 0;
        flags |= set.dynamic() ? SET_DYNAMIC : 0;
        flags |= set.timeoutMs() > 0 ? SET_TIMEOUT : 0;
        return flags;
    }

    /** Deletes a set, which no rule may still reference. */
    public Batch deleteSet(Family family, String table, String set) {
        return add(
                "delete set " + set,
                message(DELETE_SET, 0, family).attribute(1, table).attribute(2, set));
    }

    /** Adds elements to a set, using several messages if necessary. */
    public Batch addElements(Family family, String table, String set, List<SetElement> elements) {
        for (int from = 0; from < elements.size(); from += ELEMENTS_PER_MESSAGE) {
            int to = Math.min(elements.size(), from + ELEMENTS_PER_MESSAGE);
            addElementsMessage(family, table, set, elements.subList(from, to));
        }
        return this;
    }

    private void addElementsMessage(
            Family family, String table, String set, List<SetElement> elements) {
        NetlinkMessage message =
                message(NEW_ELEMENTS, CREATE, family).attribute(1, table).attribute(2, set);
        Integer id = setIds.get(set);
        if (id != null) {
            message.attribute(4, ExpressionCodec.number(id));
        }
        int list = message.beginNested(3 | NetlinkMessage.NESTED);
        ExpressionCodec codec = new ExpressionCodec(message, setIds);
        int count = 0;
        for (SetElement element : elements) {
            count++;
            int at = message.beginNested(count | NetlinkMessage.NESTED);
            if (element instanceof SetElement.RangeEnd) {
                message.attribute(3, ExpressionCodec.number(RANGE_END));
            }
            codec.value(1, element.key().toArray());
            switch (element) {
                case SetElement.Member _, SetElement.RangeEnd _ -> {}
                case SetElement.Entry entry -> codec.value(2, entry.value().toArray());
                case SetElement.Decision decision -> codec.verdict(2, decision.verdict());
            }
            message.endNested(at);
        }
        add("elements of " + set, message.endNested(list));
    }

    private Batch add(String text, NetlinkMessage message) {
        changes.add(new Change(text, message::encode));
        return this;
    }

    private static NetlinkMessage message(int type, int flags, Family family) {
        return new NetlinkMessage(SUBSYSTEM | type, flags, header(family.number(), 0));
    }

    /** Encodes {@code struct nfgenmsg}: family, version and a resource ID in network order. */
    static byte[] header(int family, int resource) {
        return ByteBuffer.allocate(4)
                .put((byte) family)
                .put((byte) 0)
                .putShort((short) resource)
                .array();
    }

    /** Encodes the batch as one datagram, numbering its messages from {@code firstSequence}. */
    byte[] encode(int firstSequence) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        int sequence = firstSequence;
        byte[] subsystem = header(0, SUBSYSTEM >> 8);
        all.writeBytes(new NetlinkMessage(BATCH_BEGIN, 0, subsystem).encode(sequence));
        for (Change change : changes) {
            sequence++;
            all.writeBytes(change.encoder().apply(sequence));
        }
        sequence++;
        all.writeBytes(new NetlinkMessage(BATCH_END, 0, subsystem).encode(sequence));
        return all.toByteArray();
    }

    boolean isEmpty() {
        return changes.isEmpty();
    }

    int count() {
        return changes.size();
    }

    /** Returns the description of the change to which a reply refers. */
    String describe(NetlinkReply reply, int firstSequence) {
        int index = reply.sequence() - firstSequence - 1;
        return index >= 0 && index < changes.size() ? changes.get(index).text() : "batch";
    }
}
