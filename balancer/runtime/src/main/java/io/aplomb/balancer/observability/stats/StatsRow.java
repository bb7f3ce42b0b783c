package io.aplomb.balancer.observability.stats;

import io.aplomb.balancer.expr.value.ByteStrings;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Immutable statistics of one frontend, listener, server or backend. A column without a value is
 * empty in the output.
 *
 * @param proxyId the {@code iid} column
 * @param id the {@code sid} column; 0 for frontends and backends
 */
public record StatsRow(RowKind kind, int proxyId, int id, Map<Column, Value> values) {

    public StatsRow {
        values = Map.copyOf(values);
    }

    /** A numeric or text value. */
    public sealed interface Value {
        record Numeric(long number) implements Value {}

        record Text(String text) implements Value {}
    }

    public String name() {
        return text(Column.SVNAME);
    }

    public String proxyName() {
        return text(Column.PXNAME);
    }

    public boolean has(Column column) {
        return values.containsKey(column);
    }

    /** Returns the numeric value, or 0 if the column is empty. */
    public long number(Column column) {
        return values.get(column) instanceof Value.Numeric(long number) ? number : 0;
    }

    /** Returns the value as text, or an empty string if the column is empty. */
    public String text(Column column) {
        return switch (values.get(column)) {
            case Value.Numeric(long number) -> Long.toString(number);
            case Value.Text(String text) -> text;
            case null -> "";
        };
    }

    StatsRow with(Column column, String text) {
        Map<Column, Value> changed = new EnumMap<>(values);
        changed.put(column, new Value.Text(text));
        return new StatsRow(kind, proxyId, id, changed);
    }

    static Builder builder(RowKind kind, int proxyId, int id) {
        return new Builder(kind, proxyId, id);
    }

    /** Builder for a row. Not thread-safe. */
    static final class Builder {
        private final RowKind kind;
        private final int proxyId;
        private final int id;
        private final Map<Column, Value> values = new EnumMap<>(Column.class);

        private Builder(RowKind kind, int proxyId, int id) {
            this.kind = kind;
            this.proxyId = proxyId;
            this.id = id;
            put(Column.PID, 1);
            put(Column.IID, proxyId);
            put(Column.SID, id);
            put(Column.TYPE, kind.number());
        }

        Builder put(Column column, long number) {
            values.put(column, new Value.Numeric(number));
            return this;
        }

        /**
         * Stores a text value unless it is null. Text from the configuration and from servers holds
         * raw UTF-8 bytes, which are decoded.
         */
        Builder put(Column column, @Nullable String text) {
            if (text != null) {
                values.put(column, new Value.Text(ByteStrings.decodeUtf8(text)));
            }
            return this;
        }

        /** Sets columns that are always zero in this row, as they are in HAProxy. */
        Builder zeros(Column... columns) {
            for (Column column : columns) {
                put(column, 0);
            }
            return this;
        }

        StatsRow build() {
            return new StatsRow(kind, proxyId, id, values);
        }
    }
}
