package io.aplomb.balancer.routing.peers;

import io.aplomb.balancer.model.StickTableSpec;
import io.aplomb.balancer.routing.stick.Columns;
import io.aplomb.balancer.routing.stick.Columns.Column;
import io.aplomb.balancer.routing.stick.StickTable;
import java.util.List;

/**
 * What a machine says of one of its tables before it tells of entries.
 *
 * @param id the table's number on this connection, chosen by the machine that says it
 * @param name the same on all machines
 * @param keyType the number of the type of keys in the protocol
 * @param keyLength octets of a key; for strings with the zero octet that ends them
 * @param columns what its entries hold, in the order of {@link
 *     io.aplomb.balancer.routing.stick.Columns#ORDER}
 */
record TableShape(
        int id, String name, int keyType, int keyLength, List<Column> columns, long expireMs) {

    private static final int INTEGER = 2;
    private static final int IPV4 = 4;
    private static final int IPV6 = 5;
    private static final int STRING = 6;
    private static final int BINARY = 7;

    TableShape {
        columns = List.copyOf(columns);
    }

    /** What is said of one of our tables. */
    static TableShape of(int id, StickTable table) {
        StickTableSpec spec = table.spec();
        return new TableShape(
                id,
                sharedName(spec),
                number(spec.keyType()),
                keyLength(spec),
                table.columns().shown(),
                spec.expireMs());
    }

    /** Tables of a {@code peers} section go by their names after the section's: {@code /TABLE}. */
    private static String sharedName(StickTableSpec spec) {
        String section = spec.peers() + "/";
        return spec.name().startsWith(section)
                ? spec.name().substring(section.length() - 1)
                : spec.name();
    }

    private static int number(StickTableSpec.KeyType type) {
        return switch (type) {
            case INTEGER -> INTEGER;
            case IP -> IPV4;
            case IPV6 -> IPV6;
            case STRING -> STRING;
            case BINARY -> BINARY;
        };
    }

    private static int keyLength(StickTableSpec spec) {
        return spec.keyType() == StickTableSpec.KeyType.STRING
                ? spec.keyLength() + 1
                : spec.keyLength();
    }

    /** A bit for each type of data that it stores. */
    long dataTypes() {
        return columns.stream()
                .mapToLong(column -> 1L << Columns.ORDER.indexOf(column.type()))
                .reduce(0, (a, b) -> a | b);
    }

    boolean hasTextKeys() {
        return keyType == STRING;
    }

    boolean hasIntegerKeys() {
        return keyType == INTEGER;
    }

    boolean hasAddressKeys() {
        return keyType == IPV4 || keyType == IPV6;
    }

    /** Whether keys of the one can be keys of the other. */
    boolean hasKeysOf(TableShape other) {
        return keyType == other.keyType && keyLength == other.keyLength;
    }
}
