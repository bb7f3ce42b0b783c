package io.aplomb.databases.model;

/**
 * The variable {@code read_only} of MariaDB and MySQL. It is a number in MySQL and up to MariaDB
 * 11, and one of four words since MariaDB 12. SQL takes each of those words for false.
 */
public final class ReadOnlyVariable {
    /** The SQL condition that holds on a server that accepts writes. */
    public static final String IS_OFF = "(CAST(@@global.read_only AS CHAR) IN ('0', 'OFF'))";

    private ReadOnlyVariable() {}
}
