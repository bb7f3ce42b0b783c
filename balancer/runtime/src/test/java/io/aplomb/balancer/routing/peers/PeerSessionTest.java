package io.aplomb.balancer.routing.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.expr.facts.TableDataType;
import io.aplomb.balancer.expr.facts.TableEntry;
import io.aplomb.balancer.expr.value.Value;
import io.aplomb.balancer.model.StickTableSpec;
import io.aplomb.balancer.model.StickTableSpec.KeyType;
import io.aplomb.balancer.model.StickTableSpec.Store;
import io.aplomb.balancer.routing.stick.StickTable;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the message exchange between two peers without a network. */
class PeerSessionTest {

    private static final long EXPIRE_MS = 60_000;

    private long nowMs = 1_000;
    private final Machine one = new Machine("two");
    private final Machine two = new Machine("one");

    @Test
    void change_isSent_andNotEchoed() throws PeerProtocolException {
        connectSynchronized();
        one.set("a", 7);
        assertThat(exchange()).isEqualTo(1);
        assertThat(two.get("a")).isEqualTo(7);
        assertThat(exchange()).as("no updates are pending").isZero();
        two.set("a", 8);
        assertThat(exchange()).isEqualTo(1);
        assertThat(one.get("a")).isEqualTo(8);
    }

    @Test
    void changesOfOneEntry_beforeSending_areCoalesced() throws PeerProtocolException {
        connectSynchronized();
        IntStream.rangeClosed(1, 50).forEach(value -> one.set("a", value));
        assertThat(exchange()).isEqualTo(1);
        assertThat(two.get("a")).isEqualTo(50);
    }

    @Test
    void newPeer_receivesAllEntries_withTheirRemainingLifetime() throws PeerProtocolException {
        connectSynchronized();
        IntStream.range(0, 500).forEach(number -> one.set("own" + number, number));
        two.set("heard", 3);
        exchange();
        nowMs += 20_000;
        Machine three = new Machine("one");
        one.connect();
        three.connect();
        assertThat(exchange(one, three)).isEqualTo(501);
        assertThat(three.get("own499")).isEqualTo(499);
        assertThat(three.get("heard")).isEqualTo(3);
        assertThat(three.entry("heard").expiresInMs()).isEqualTo(EXPIRE_MS - 20_000);
        assertThat(three.resync.isComplete()).isTrue();
    }

    @Test
    void lostMessages_areResentOnTheNextConnection() throws PeerProtocolException {
        connectSynchronized();
        one.set("a", 1);
        exchange();
        one.set("b", 2);
        ByteBuf lost = Unpooled.buffer();
        one.activeSession().writePending(lost);
        assertThat(lost.isReadable()).isTrue();
        one.connect();
        two.connect();
        assertThat(exchange()).as("b alone, as a was acknowledged").isEqualTo(1);
        assertThat(two.get("b")).isEqualTo(2);
    }

    @Test
    void openConnections_areNotReplicated() throws PeerProtocolException {
        connectSynchronized();
        TableEntry entry = Objects.requireNonNull(one.table.track(Value.of("a")));
        one.table.count(entry, TableDataType.CONN_CUR, 0, 1);
        exchange();
        assertThat(two.entry("a").value(TableDataType.CONN_CUR, 0)).isZero();
    }

    @Test
    void manyChanges_areSentInBatches() throws PeerProtocolException {
        connectSynchronized();
        IntStream.range(0, 50).forEach(number -> one.set("k" + number, 1));
        ByteBuf batch = Unpooled.buffer();
        assertThat(one.activeSession().writePending(batch)).isTrue();
        assertThat(two.receive(batch)).isEqualTo(30);
    }

    @Test
    void change_firstOnItsConnection_isAcknowledgedByItsOwnNumber() throws PeerProtocolException {
        connectSynchronized();
        for (int value = 1; value <= 4; value++) {
            one.set("a", value);
            assertThat(exchange()).isEqualTo(1);
            one.connect();
            two.connect();
            assertThat(exchange()).as("nothing is sent twice").isZero();
        }
    }

    /** Connects two peers that have both completed their resync. */
    private void connectSynchronized() throws PeerProtocolException {
        for (Machine machine : List.of(one, two)) {
            machine.resync.tick(Resync.TIMEOUT_MS);
            machine.connect();
        }
        exchange();
    }

    private int exchange() throws PeerProtocolException {
        return exchange(one, two);
    }

    /**
     * Exchanges messages until neither side has any pending, and returns the number of entries
     * sent.
     */
    private int exchange(Machine left, Machine right) throws PeerProtocolException {
        int entries = 0;
        int sent;
        boolean silent;
        do {
            ByteBuf toRight = Unpooled.buffer();
            ByteBuf toLeft = Unpooled.buffer();
            boolean more =
                    left.activeSession().writePending(toRight)
                            | right.activeSession().writePending(toLeft);
            silent = !more && !toRight.isReadable() && !toLeft.isReadable();
            sent = right.receive(toRight) + left.receive(toLeft);
            entries += sent;
        } while (!silent);
        return entries;
    }

    private final class Machine {
        private final String other;
        private final StickTable table =
                new StickTable(
                        new StickTableSpec(
                                "t",
                                KeyType.STRING,
                                20,
                                1_000,
                                EXPIRE_MS,
                                false,
                                "p",
                                List.of(new Store("gpc0", 0, 1), new Store("conn_cur", 0, 1)),
                                false),
                        () -> nowMs);
        private final List<TableLink> links = List.of(new TableLink(table, 1));
        private final Resync resync = new Resync(0);
        private @Nullable PeerSession session;

        Machine(String other) {
            this.other = other;
        }

        void connect() {
            session = new PeerSession(other, links, resync, true, 30);
        }

        PeerSession activeSession() {
            return Objects.requireNonNull(session);
        }

        int receive(ByteBuf in) throws PeerProtocolException {
            int updates = 0;
            PeerMessage message = MessageReader.next(in);
            while (message != null) {
                updates += message instanceof PeerMessage.Update ? 1 : 0;
                activeSession().receive(message, 0);
                message = MessageReader.next(in);
            }
            return updates;
        }

        void set(String key, long value) {
            TableEntry entry = Objects.requireNonNull(table.obtain(Value.of(key)));
            table.store(entry, TableDataType.GPC0, 0, value);
        }

        TableEntry entry(String key) {
            return Objects.requireNonNull(table.lookup(Value.of(key)), key);
        }

        @Nullable Long get(String key) {
            return entry(key).value(TableDataType.GPC0, 0);
        }
    }
}
