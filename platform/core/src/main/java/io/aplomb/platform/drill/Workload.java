package io.aplomb.platform.drill;

import java.util.List;

/**
 * The statements that one kind of client sends during a drill. In a statement, {@code #} stands for
 * the number of the write. The arguments of a Valkey command are separated by {@code |}. Immutable.
 *
 * @param table the table that it creates; empty if it has none of its own
 * @param setUp run once, on the primary
 * @param hold run once on each connection, before its first write
 * @param write run for each write
 * @param commit run afterwards for each number, with errors ignored; empty if there is none
 * @param intervalMs the time between two writes
 */
public record Workload(
        Kind kind,
        String table,
        List<String> setUp,
        List<String> hold,
        List<String> write,
        String commit,
        long intervalMs) {
    /** The client whose writes measure every trial. */
    public static final Workload LEDGER =
            new Workload(
                    Kind.ROWS,
                    "aplomb_drill",
                    List.of("CREATE TABLE aplomb_drill (id integer PRIMARY KEY)"),
                    List.of(),
                    List.of("INSERT INTO aplomb_drill VALUES (#)"),
                    "",
                    50);

    /** Copies the lists. */
    public Workload {
        setUp = List.copyOf(setUp);
        hold = List.copyOf(hold);
        write = List.copyOf(write);
    }

    /** Where a client writes, and what must become of its writes. */
    public enum Kind {
        /** Each write adds a row whose {@code id} is its number. No such row may be lost. */
        ROWS,
        /** Like {@link #ROWS}, but the server may refuse the statements. */
        OPTIONAL_ROWS,
        /** The writes leave nothing that is checked. */
        UNCHECKED,
        /** Like {@link #UNCHECKED}, and the statements also go to the replicas. */
        EVERY_SERVER,
        /** Each write opens connections until the server refuses one. */
        LEAK;

        /** Returns whether the acknowledged writes are looked for afterwards. */
        public boolean addsRows() {
            return this == ROWS || mayBeRefused();
        }

        /** Returns whether a refusal is a right answer. */
        public boolean mayBeRefused() {
            return this == OPTIONAL_ROWS;
        }
    }

    /** Returns a statement for the write with a number. */
    public static String numbered(String statement, int number) {
        return statement.replace("#", Integer.toString(number));
    }

    Workload holding(String... statements) {
        return new Workload(kind, table, setUp, List.of(statements), write, commit, intervalMs);
    }

    Workload writing(long everyMs, String... statements) {
        return new Workload(kind, table, setUp, hold, List.of(statements), commit, everyMs);
    }

    Workload committing(String statement) {
        return new Workload(kind, table, setUp, hold, write, statement, intervalMs);
    }
}
