package io.aplomb.balancer.routing.stick;

import io.aplomb.balancer.expr.facts.TableDataType;
import io.aplomb.balancer.expr.facts.TableEntry;
import io.aplomb.balancer.expr.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The runtime API commands {@code show table}, {@code clear table} and {@code set table}, with
 * HAProxy's responses (management guide 9.3).
 *
 * <p>Each method takes the arguments after the command name and returns a response that is empty or
 * ends with a newline. Thread-safe.
 */
public final class TableCommands {

    /** HAProxy's limit on data conditions. */
    private static final int MAX_CONDITIONS = 4;

    private static final String NO_TABLE = "No such table\n";
    private static final String NO_KEY = "Key value expected\n";
    private static final String BAD_KEY = "Invalid key\n";
    private static final String DATA_PREFIX = "data.";

    private final Collection<StickTable> tables;

    /** Creates the commands for the given tables. */
    public TableCommands(Collection<StickTable> tables) {
        this.tables = tables;
    }

    /** Runs {@code show table [<name> [key <key> | data.<type> <operator> <value> ...]]}. */
    public String show(List<String> arguments) {
        if (arguments.isEmpty()) {
            var text = new StringBuilder();
            tables.forEach(table -> text.append(table.header()));
            return text.toString();
        }
        StickTable table = table(arguments.getFirst());
        if (table == null) {
            return NO_TABLE;
        }
        if (arguments.size() > 1 && arguments.get(1).equals("key")) {
            return showKey(table, arguments);
        }
        return switch (filter(table, arguments, "show")) {
            case Parsed.Invalid(String message) -> message;
            case Parsed.Valid(EntryFilter filter) -> table.header() + table.lines(filter);
        };
    }

    /** Runs {@code show table <name>} for a client that may not see the entries. */
    public String showHeader(String name) {
        StickTable table = table(name);
        return table == null
                ? NO_TABLE
                : table.header() + "# contents not dumped due to insufficient privileges\n";
    }

    private static String showKey(StickTable table, List<String> arguments) {
        if (arguments.size() < 3) {
            return NO_KEY;
        }
        Value key = table.key(arguments.get(2));
        if (key == null) {
            return BAD_KEY;
        }
        String line = table.line(key);
        return line == null ? "" : table.header() + line;
    }

    /** Runs {@code clear table <name> [key <key> | data.<type> <operator> <value> ...]}. */
    public String clear(List<String> arguments) {
        if (arguments.isEmpty()) {
            return "Required arguments: <table> \"data.<store_data_type>\" <operator> <value>"
                    + " or <table> key <key>\n";
        }
        StickTable table = table(arguments.getFirst());
        if (table == null) {
            return NO_TABLE;
        }
        if (arguments.size() > 1 && arguments.get(1).equals("key")) {
            return clearKey(table, arguments);
        }
        return switch (filter(table, arguments, "clear")) {
            case Parsed.Invalid(String message) -> message;
            case Parsed.Valid(EntryFilter filter) -> {
                table.removeAll(filter);
                yield "";
            }
        };
    }

    private static String clearKey(StickTable table, List<String> arguments) {
        if (arguments.size() < 3) {
            return NO_KEY;
        }
        Value key = table.key(arguments.get(2));
        if (key == null) {
            return BAD_KEY;
        }
        return switch (table.remove(key)) {
            case REMOVED, ABSENT -> "";
            case IN_USE -> "Entry currently in use, cannot remove\n";
        };
    }

    /** Runs {@code set table <name> key <key> [data.<type> <value>] ...}. */
    public String set(List<String> arguments) {
        if (arguments.size() < 2) {
            return "Required arguments: <table> key <key> [data.<store_data_type> <value>]*\n";
        }
        StickTable table = table(arguments.getFirst());
        if (table == null) {
            return NO_TABLE;
        }
        if (!arguments.get(1).equals("key")) {
            return "Required arguments: <table> key <key> [data.<store_data_type> <value>]*\n";
        }
        if (arguments.size() < 3) {
            return NO_KEY;
        }
        Value key = table.key(arguments.get(2));
        if (key == null) {
            return BAD_KEY;
        }
        var assignments = new ArrayList<Assignment>();
        String problem = assignments(table, arguments, assignments);
        return problem == null ? store(table, key, assignments) : problem;
    }

    private record Assignment(TableDataType type, long value) {}

    private static @Nullable String assignments(
            StickTable table, List<String> arguments, List<Assignment> into) {
        for (int at = 3; at < arguments.size(); at += 2) {
            if (!arguments.get(at).startsWith(DATA_PREFIX)) {
                return "\"data.<type>\" followed by a value expected\n";
            }
            TableDataType type = dataType(arguments.get(at));
            if (type == null) {
                return "Unknown data type\n";
            }
            if (!table.stores(type)) {
                return "Data type not stored in this table\n";
            }
            Long value = at + 1 < arguments.size() ? number(arguments.get(at + 1)) : null;
            if (value == null) {
                return "Require a valid integer value to store\n";
            }
            into.add(new Assignment(type, value));
        }
        return null;
    }

    private static String store(StickTable table, Value key, List<Assignment> assignments) {
        TableEntry entry = table.obtain(key);
        if (entry == null) {
            return "Unable to allocate a new entry\n";
        }
        for (Assignment assignment : assignments) {
            table.store(entry, assignment.type(), 0, assignment.value());
        }
        return "";
    }

    private sealed interface Parsed {
        record Valid(EntryFilter filter) implements Parsed {}

        record Invalid(String message) implements Parsed {}
    }

    private static Parsed filter(StickTable table, List<String> arguments, String verb) {
        var conditions = new ArrayList<EntryFilter.Condition>();
        for (int at = 1; at < arguments.size(); at += 3) {
            if (!arguments.get(at).startsWith(DATA_PREFIX)) {
                return new Parsed.Invalid(
                        "Optional argument only supports \"data.<store_data_type>\" <operator>"
                                + " <value> and key <key>\n");
            }
            String prefix = "Filter entry #" + (conditions.size() + 1) + ": ";
            TableDataType type = dataType(arguments.get(at));
            if (type == null) {
                return new Parsed.Invalid(prefix + "Unknown data type\n");
            }
            if (!table.stores(type)) {
                return new Parsed.Invalid(prefix + "Data type not stored in this table\n");
            }
            EntryFilter.Operator operator =
                    at + 1 < arguments.size()
                            ? EntryFilter.Operator.of(arguments.get(at + 1))
                            : null;
            if (operator == null) {
                return new Parsed.Invalid(
                        prefix
                                + "Require and operator among \"eq\", \"ne\", \"le\", \"ge\","
                                + " \"lt\", \"gt\"\n");
            }
            Long value = at + 2 < arguments.size() ? number(arguments.get(at + 2)) : null;
            if (value == null) {
                return new Parsed.Invalid(
                        prefix + "Require a valid integer value to compare against\n");
            }
            if (conditions.size() == MAX_CONDITIONS) {
                return new Parsed.Invalid("Too many filter entries for " + verb + " table\n");
            }
            conditions.add(new EntryFilter.Condition(type, operator, value));
        }
        return new Parsed.Valid(new EntryFilter(conditions));
    }

    private @Nullable StickTable table(String name) {
        for (StickTable table : tables) {
            if (table.name().equals(name)) {
                return table;
            }
        }
        return null;
    }

    private static @Nullable TableDataType dataType(String argument) {
        return TableDataType.of(argument.substring(DATA_PREFIX.length()));
    }

    private static @Nullable Long number(String argument) {
        try {
            return Long.valueOf(argument);
        } catch (NumberFormatException e) {
            return null;
        }
    }
}
