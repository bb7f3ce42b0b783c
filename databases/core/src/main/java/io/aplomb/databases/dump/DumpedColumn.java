package io.aplomb.databases.dump;

import java.util.Set;

/**
 * A stored column of MariaDB or MySQL, as the expressions that read it without a loss. Immutable.
 *
 * @param name the quoted name
 * @param form the expression for one of the letters of {@link Inserts}, if the value is not null
 * @param value the expression for the bytes from which the literal is made
 */
record DumpedColumn(String name, String form, String value) {
    private static final Set<String> NUMBERS =
            Set.of("tinyint", "smallint", "mediumint", "int", "bigint", "decimal", "year");

    /** The types without a character set whose text is exact. */
    private static final Set<String> TEXTS =
            Set.of("date", "time", "datetime", "timestamp", "uuid", "inet4", "inet6");

    /**
     * Describes a column.
     *
     * @param type its {@code data_type}
     * @param charset its character set, or an empty text
     */
    static DumpedColumn of(String name, String type, String charset) {
        String utf8 = "CONVERT(%s USING utf8mb4)".formatted(name);
        if (NUMBERS.contains(type)) {
            return new DumpedColumn(name, literal(Inserts.NUMBER), name);
        } else if (type.equals("float") || type.equals("double")) {
            // The server prints six digits of a FLOAT, and all digits of a product.
            return new DumpedColumn(name, literal(Inserts.REAL), name + " * 1e0");
        } else if (type.equals("json")) {
            return new DumpedColumn(
                    name, literal(Inserts.JSON), JsonCorrections.of(name) + ", " + name);
        } else if (TEXTS.contains(type) || (charset.startsWith("utf8") && !hasMembers(type))) {
            return new DumpedColumn(name, literal(Inserts.TEXT), name);
        } else if (charset.isEmpty() || (charset.equals("binary") && !hasMembers(type))) {
            return new DumpedColumn(name, literal(Inserts.BYTES), name);
        } else if (hasMembers(type)) {
            // Only the number tells an empty member from the mark of an invalid value.
            return new DumpedColumn(
                    name,
                    choice(utf8 + " = ''", Inserts.NUMBER, literal(Inserts.TEXT)),
                    "IF(%1$s = '', CONCAT(CAST(%2$s AS UNSIGNED)), %1$s)".formatted(utf8, name));
        }
        // Some characters, as of cp932, share their code in Unicode with another, or have none.
        String bytes = "CONVERT(%s USING binary)".formatted(name);
        String returns =
                "CONVERT(CONVERT(%s USING %s) USING binary) = %s".formatted(utf8, charset, bytes);
        // A conversion whose result exceeds max_allowed_packet is null.
        return new DumpedColumn(
                name,
                choice(returns, Inserts.TEXT, choice(bytes + " IS NOT NULL", Inserts.BYTES, "'?'")),
                "IF(%s, CONVERT(%s USING binary), %s)".formatted(returns, utf8, bytes));
    }

    private static boolean hasMembers(String type) {
        return type.equals("enum") || type.equals("set");
    }

    /** Returns the expression for the letter of any value. */
    String formOrNull() {
        // IS NULL also holds for the date zero in a column that is NOT NULL, but only in WHERE.
        return form.equals(literal(Inserts.JSON))
                ? form
                : choice(name + " IS NULL", Inserts.NULL, form);
    }

    private static String choice(String condition, char letter, String otherwise) {
        return "IF(%s, %s, %s)".formatted(condition, literal(letter), otherwise);
    }

    private static String literal(char letter) {
        return "'" + letter + "'";
    }
}
