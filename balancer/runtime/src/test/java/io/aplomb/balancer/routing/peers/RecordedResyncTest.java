package io.aplomb.balancer.routing.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.model.StickTableSpec;
import io.aplomb.balancer.model.StickTableSpec.KeyType;
import io.aplomb.balancer.model.StickTableSpec.Store;
import io.aplomb.balancer.routing.stick.EntryFilter;
import io.aplomb.balancer.routing.stick.StickTable;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Replays a full resync recorded from HAProxy 2.6.12. Its tables were filled by {@code set table},
 * so their rate counters were never used.
 */
class RecordedResyncTest {

    private static final String V6 = "0a82080502763605104000";
    private static final String V6_ENTRY =
            "0a851900000001000000002001" + "0db8000000000000000000000001" + "00";
    private static final String BLOBS = "0a820b0405626c6f627307040400";
    private static final String TEXTS =
            "0a821a0305746578747306" + "15f0f1fe70f0eda30116021703" + "1802f8a901";
    private static final String TEXTS_ENTRY =
            "0a8522000000010009180605"
                    + "68656c6c6f"
                    + "000000000000"
                    + "f4b39fc7510000"
                    + "f4b39fc7510000";
    private static final String IPS = "0a82130203697073" + "0404f5b28f01f0eda3010af0e203";
    private static final String IPS_ENTRY =
            "0a851900000001000918050a00000100fc0305" + "f4b39fc7510000" + "0000";
    private static final String T2 = "0a820901032f743202040200";
    private static final String T2_ENTRY = "0a850d00000001000000000000000709";
    private static final String PARTIAL = "0002";

    private static final String RESYNC =
            V6 + V6_ENTRY + BLOBS + TEXTS + TEXTS_ENTRY + IPS + IPS_ENTRY + T2 + T2_ENTRY + PARTIAL;

    private final StickTable t2 = table("ha/t2", KeyType.INTEGER, 4, 0, "gpt0");
    private final StickTable ips =
            table(
                    "ips",
                    KeyType.IP,
                    4,
                    600_000,
                    "server_id,conn_cnt,http_req_rate(10000),gpc0,server_key,bytes_out_cnt");
    private final StickTable texts =
            table("texts", KeyType.STRING, 20, 600_000, "gpc*3,gpt*2,gpc_rate*2(5000),server_key");
    private final StickTable blobs = table("blobs", KeyType.BINARY, 4, 0, "gpc0");
    private final StickTable v6 = table("v6", KeyType.IPV6, 16, 0, "conn_cur");

    @Test
    void resync_fillsTheTables() throws PeerProtocolException {
        Resync resync = new Resync(0);
        List<TableLink> links =
                List.of(
                        new TableLink(t2, 1),
                        new TableLink(ips, 2),
                        new TableLink(texts, 3),
                        new TableLink(blobs, 4),
                        new TableLink(v6, 5));
        PeerSession session = new PeerSession("lb1", links, resync, true, 200);
        ByteBuf in = Unpooled.wrappedBuffer(ByteBufUtil.decodeHexDump(RESYNC));
        PeerMessage message = MessageReader.next(in);
        while (message != null) {
            session.receive(message, 0);
            message = MessageReader.next(in);
        }
        assertThat(in.isReadable()).isFalse();
        assertThat(lines(t2, ips, texts, blobs, v6))
                .isEqualTo(
                        """
                        key=7 use=0 exp=0 gpt0=9
                        key=10.0.0.1 use=0 exp=595973 server_id=0 gpc0=300 conn_cnt=5\
                         http_req_rate(10000)=0 bytes_out_cnt=0 server_key=-
                        key=hello use=0 exp=595974 server_key=- gpt0=0 gpt1=0 gpc0=0 gpc1=0\
                         gpc2=0 gpc0_rate(5000)=0 gpc1_rate(5000)=0
                        key=2001:db8::1 use=0 exp=0 conn_cur=0
                        """);
    }

    @Test
    void tables_areDefinedWithTheBytesOfHaproxy() {
        assertThat(definition(t2, 1)).isEqualTo(T2);
        assertThat(definition(ips, 2)).isEqualTo(IPS);
        assertThat(definition(texts, 3)).isEqualTo(TEXTS);
        assertThat(definition(blobs, 4)).isEqualTo(BLOBS);
        assertThat(definition(v6, 5)).isEqualTo(V6);
    }

    private static String definition(StickTable table, int id) {
        ByteBuf out = Unpooled.buffer();
        MessageWriter.write(out, TableDefinition.of(id, table));
        return ByteBufUtil.hexDump(out);
    }

    private static String lines(StickTable... tables) {
        return Arrays.stream(tables)
                .map(table -> table.lines(EntryFilter.ALL))
                .collect(Collectors.joining())
                .replaceAll("0x[0-9a-f]+: ", "");
    }

    /**
     * Creates a table. Each store is {@code TYPE}, {@code TYPE(PERIOD)}, {@code TYPE*ELEMENTS} or
     * both combined.
     */
    private static StickTable table(
            String name, KeyType type, int length, long expireMs, String stores) {
        List<Store> parsed =
                Arrays.stream(stores.split(",")).map(RecordedResyncTest::store).toList();
        return new StickTable(
                new StickTableSpec(name, type, length, 100, expireMs, false, "ha", parsed, false),
                () -> 1_000_000);
    }

    private static Store store(String text) {
        String[] parts = text.split("[*()]");
        boolean rate = text.endsWith(")");
        int elements = text.contains("*") ? Integer.parseInt(parts[1]) : 1;
        long periodMs = rate ? Long.parseLong(parts[parts.length - 1]) : 0;
        return new Store(parts[0], periodMs, elements);
    }
}
