package io.aplomb.balancer.routing.peers;

import io.aplomb.balancer.model.StickTableSpec;
import io.aplomb.balancer.routing.stick.Columns;
import io.aplomb.balancer.routing.stick.Columns.Column;
import io.aplomb.balancer.routing.stick.StickTable;
import java.util.List;

/**
 * Definition of a stick table, which a peer sends before any of its entries.
 *
 * @param id the table's number on this connection, chosen by the sender
 * @param name the name shared by all peers
 * @param keyType the protocol's key type number
 * @param keyLength key size in bytes, including the terminating NUL for strings
 * @param columns the stored data, in the order of {@link
 *     io.aplomb.balancer.routing.stick.Columns#ORDER}
 */
record TableDefinition(
        int id, String name, int keyType, int keyLength, List<Column> columns, long expireMs) {

    private static final int INTEGER = 2;
    private static final int IPV4 = 4;
    private static final int IPV6 = 5;
    private static final int STRING = 6;
    private static final int BINARY = 7;

    TableDefinition {
        columns = List.copyOf(columns);
    }

    /** Returns the definition of a local table. */
    static TableDefinition of(int id, StickTable table) {
        StickTableSpec spec = table.spec();
        return new TableDefinition(
                id,
                sharedName(spec),
                number(spec.keyType()),
                keyLength(spec),
                table.columns().shown(),
                spec.expireMs());
    }

    /**
     * Returns the wire name. A table declared in a {@code peers} section omits the section name:
     * {@code /TABLE}.
     */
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

    /** Returns the bit mask of the stored data types. */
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

    /** Returns whether both tables have the same key type and length. */
    boolean hasKeysOf(TableDefinition other) {
        return keyType == other.keyType && keyLength == other.keyLength;
    }
}
