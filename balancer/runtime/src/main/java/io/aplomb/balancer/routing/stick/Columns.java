package io.aplomb.balancer.routing.stick;

import io.aplomb.balancer.expr.facts.TableDataType;
import io.aplomb.balancer.model.StickTableSpec;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The data types that a table's entries store, and their display order. Immutable. */
public final class Columns {

    /** Maximum number of elements of an array type (HAProxy manual, {@code gpc(<nb>)}). */
    private static final int MAX_ELEMENTS = 100;

    /**
     * HAProxy's order of data types, which defines both the display order and their numbers in the
     * peers protocol.
     */
    public static final List<TableDataType> ORDER =
            List.of(
                    TableDataType.SERVER_ID,
                    TableDataType.GPT0,
                    TableDataType.GPC0,
                    TableDataType.GPC0_RATE,
                    TableDataType.CONN_CNT,
                    TableDataType.CONN_RATE,
                    TableDataType.CONN_CUR,
                    TableDataType.SESS_CNT,
                    TableDataType.SESS_RATE,
                    TableDataType.HTTP_REQ_CNT,
                    TableDataType.HTTP_REQ_RATE,
                    TableDataType.HTTP_ERR_CNT,
                    TableDataType.HTTP_ERR_RATE,
                    TableDataType.BYTES_IN_CNT,
                    TableDataType.BYTES_IN_RATE,
                    TableDataType.BYTES_OUT_CNT,
                    TableDataType.BYTES_OUT_RATE,
                    TableDataType.GPC1,
                    TableDataType.GPC1_RATE,
                    TableDataType.SERVER_KEY,
                    TableDataType.HTTP_FAIL_CNT,
                    TableDataType.HTTP_FAIL_RATE,
                    TableDataType.GPT,
                    TableDataType.GPC,
                    TableDataType.GPC_RATE);

    /** One stored data type with its number of elements and, for a rate, its period. */
    public record Column(TableDataType type, int elements, long periodMs) {}

    private final Map<TableDataType, Column> columns = new EnumMap<>(TableDataType.class);

    Columns(List<StickTableSpec.Store> stores) {
        for (StickTableSpec.Store store : stores) {
            TableDataType type = TableDataType.of(store.type());
            if (type != null) {
                int elements = Math.clamp(store.elements(), 1, MAX_ELEMENTS);
                columns.put(type, new Column(type, elements, store.periodMs()));
            }
        }
    }

    @Nullable Column column(TableDataType type) {
        return columns.get(type);
    }

    /** Returns the stored columns in {@link #ORDER}. */
    public List<Column> shown() {
        return ORDER.stream().filter(columns::containsKey).map(this::present).toList();
    }

    private Column present(TableDataType type) {
        return Objects.requireNonNull(columns.get(type));
    }

    /**
     * Returns the array type that substitutes for a scalar type which the table does not store
     * (manual 4.2, "stick-table", gpc and gpt), or null if there is none.
     */
    static @Nullable TableDataType arrayWith(TableDataType single) {
        return switch (single) {
            case GPC0, GPC1 -> TableDataType.GPC;
            case GPC0_RATE, GPC1_RATE -> TableDataType.GPC_RATE;
            case GPT0 -> TableDataType.GPT;
            default -> null;
        };
    }

    /** Returns the index of the scalar type within {@link #arrayWith}. */
    static int elementFor(TableDataType single) {
        return single == TableDataType.GPC1 || single == TableDataType.GPC1_RATE ? 1 : 0;
    }

    /**
     * Returns the rate that counts the same events as a counter, such as conn_rate for conn_cnt, or
     * null.
     */
    static @Nullable TableDataType rateFor(TableDataType counter) {
        return switch (counter) {
            case GPC0 -> TableDataType.GPC0_RATE;
            case GPC1 -> TableDataType.GPC1_RATE;
            case GPC -> TableDataType.GPC_RATE;
            case CONN_CNT -> TableDataType.CONN_RATE;
            case SESS_CNT -> TableDataType.SESS_RATE;
            case HTTP_REQ_CNT -> TableDataType.HTTP_REQ_RATE;
            case HTTP_ERR_CNT -> TableDataType.HTTP_ERR_RATE;
            case HTTP_FAIL_CNT -> TableDataType.HTTP_FAIL_RATE;
            case BYTES_IN_CNT -> TableDataType.BYTES_IN_RATE;
            case BYTES_OUT_CNT -> TableDataType.BYTES_OUT_RATE;
            case SERVER_ID,
                    SERVER_KEY,
                    GPT0,
                    GPT,
                    CONN_CUR,
                    GPC0_RATE,
                    GPC1_RATE,
                    GPC_RATE,
                    CONN_RATE,
                    SESS_RATE,
                    HTTP_REQ_RATE,
                    HTTP_ERR_RATE,
                    HTTP_FAIL_RATE,
                    BYTES_IN_RATE,
                    BYTES_OUT_RATE ->
                    null;
        };
    }
}
