package io.aplomb.platform.rehearsal;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The changes of a schema that can break the former version where no page shows it. Immutable.
 *
 * @param removed the tables, and the columns of the other tables, that are gone
 * @param required the new columns of former tables without which an insert fails
 * @param possiblyRequired the other columns that have become required; the former version or a
 *     trigger may fill them
 */
public record SchemaChange(
        List<String> removed, List<String> required, List<String> possiblyRequired) {
    /** Copies the lists. */
    public SchemaChange {
        removed = List.copyOf(removed);
        required = List.copyOf(required);
        possiblyRequired = List.copyOf(possiblyRequired);
    }

    /**
     * A column of a table or of a view.
     *
     * @param required whether it refuses NULL, and gets no value from a default or an expression
     * @param triggered whether a trigger runs before each insert into the table
     */
    public record Column(String table, String name, boolean required, boolean triggered) {
        private String id() {
            return table + "." + name;
        }
    }

    /** Compares two schemas. */
    public static SchemaChange of(Collection<Column> before, Collection<Column> after) {
        Set<String> formerTables = before.stream().map(Column::table).collect(Collectors.toSet());
        Set<String> formerColumns = before.stream().map(Column::id).collect(Collectors.toSet());
        Set<String> formerRequired =
                before.stream()
                        .filter(Column::required)
                        .map(Column::id)
                        .collect(Collectors.toSet());
        Set<String> tables = new HashSet<>();
        Set<String> columns = new HashSet<>();
        Set<String> required = new TreeSet<>();
        Set<String> possiblyRequired = new TreeSet<>();
        for (Column column : after) {
            tables.add(column.table());
            columns.add(column.id());
            if (column.required()
                    && formerTables.contains(column.table())
                    && !formerRequired.contains(column.id())) {
                boolean mayBeFilled = column.triggered() || formerColumns.contains(column.id());
                (mayBeFilled ? possiblyRequired : required).add(column.id());
            }
        }
        Set<String> removed = new TreeSet<>();
        for (Column column : before) {
            if (!columns.contains(column.id())) {
                removed.add(tables.contains(column.table()) ? column.id() : column.table());
            }
        }
        return new SchemaChange(
                List.copyOf(removed), List.copyOf(required), List.copyOf(possiblyRequired));
    }
}
