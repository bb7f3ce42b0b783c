package io.aplomb.databases.dump;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * The INSERT statements for the rows of one table, with a line for each row. A row of any size
 * needs little memory. Not thread-safe.
 */
final class Inserts {
    /* The letters for the forms of a literal. */
    static final char NULL = 'N';
    static final char NUMBER = 'D';
    static final char REAL = 'R';
    static final char TEXT = 'T';
    static final char BYTES = 'X';

    /**
     * MySQL's JSON has two fields, also if it is null: its {@link JsonCorrections}, and its text.
     */
    static final char JSON = 'J';

    /** Below the smallest default of max_allowed_packet. A larger row is a statement of its own. */
    private static final int STATEMENT_BYTES = 1_000_000;

    /** The part of a row that is kept until it is known to which statement the row belongs. */
    private static final int ROW_BYTES = 1 << 16;

    /** They are kept in memory. This is enough for some hundred thousand values in one document. */
    private static final int MAX_CORRECTIONS_BYTES = 16 << 20;

    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private final String table;
    private final byte[] head;
    private final OutputStream out;
    private final byte[] row = new byte[ROW_BYTES];
    private int rowBytes;
    private boolean isLargeRow;
    private long statementBytes;

    /**
     * Prepares the statements.
     *
     * @param table the quoted name
     * @param columns their quoted names, with commas
     */
    Inserts(String table, String columns, OutputStream out) {
        this.table = table;
        this.head =
                "INSERT INTO %s (%s) VALUES\n"
                        .formatted(table, columns)
                        .getBytes(StandardCharsets.UTF_8);
        this.out = out;
    }

    /** Converts the rest of a line, which has a field for each letter. */
    void add(String forms, ClientOutput in) throws IOException {
        put('(');
        for (int i = 0; i < forms.length(); i++) {
            if (i > 0) {
                put(',');
            }
            in.nextField();
            literal(forms.charAt(i), in);
        }
        put(')');
        if (isLargeRow) {
            writeRow();
            isLargeRow = false;
            finish();
        } else {
            if (statementBytes + rowBytes > STATEMENT_BYTES) {
                finish();
            }
            beginRow();
            writeRow();
        }
    }

    /** Ends the present statement, if there is one. */
    void finish() throws IOException {
        if (statementBytes > 0) {
            out.write(new byte[] {';', '\n'});
            statementBytes = 0;
        }
    }

    private void literal(char form, ClientOutput in) throws IOException {
        switch (form) {
            case NULL, NUMBER -> put(in.text());
            case REAL -> {
                // Without an exponent, it would be a DECIMAL, which has no negative zero.
                String digits = in.text();
                put(digits.contains("e") ? digits : digits + "e0");
            }
            case TEXT -> {
                put('\'');
                for (int each = in.next(); each != ClientOutput.END; each = in.next()) {
                    escaped(each);
                }
                put('\'');
            }
            case BYTES -> {
                put("X'");
                for (int each = in.next(); each != ClientOutput.END; each = in.next()) {
                    put(HEX.toHighHexDigit(each));
                    put(HEX.toLowHexDigit(each));
                }
                put('\'');
            }
            case JSON -> json(in);
            default -> throw new IOException("a value exceeds max_allowed_packet; raise that");
        }
    }

    /** MariaDB, whose JSON is a text, skips the comments. */
    private void json(ClientOutput in) throws IOException {
        String corrections = in.text(MAX_CORRECTIONS_BYTES);
        in.nextField();
        if (corrections.equals(JsonCorrections.NULL)) {
            literal(NULL, in);
        } else if (corrections.isEmpty()) {
            literal(TEXT, in);
        } else if (corrections.contains(JsonCorrections.IMPOSSIBLE)) {
            throw new IOException(
                    "the table %s has a value inside JSON that SQL cannot restore, such as one of a BIT or BLOB column\n  use a backup, or first turn those values into text: UPDATE TABLE SET COLUMN = CAST(COLUMN AS CHAR)"
                            .formatted(table));
        } else {
            put("/*!50708 JSON_REPLACE(*/");
            literal(TEXT, in);
            put("/*!50708 " + corrections + ")*/");
        }
    }

    private void escaped(int value) throws IOException {
        switch (value) {
            case 0 -> put("\\0");
            case '\n' -> put("\\n");
            case '\r' -> put("\\r");
            case 0x1A -> put("\\Z");
            case '\'' -> put("\\'");
            case '\\' -> put("\\\\");
            default -> put(value);
        }
    }

    private void put(String ascii) throws IOException {
        for (int i = 0; i < ascii.length(); i++) {
            put(ascii.charAt(i));
        }
    }

    private void put(int value) throws IOException {
        if (rowBytes == row.length) {
            if (!isLargeRow) {
                isLargeRow = true;
                finish();
                beginRow();
            }
            writeRow();
        }
        row[rowBytes++] = (byte) value;
    }

    private void beginRow() throws IOException {
        byte[] before = statementBytes == 0 ? head : new byte[] {',', '\n'};
        out.write(before);
        statementBytes += before.length;
    }

    private void writeRow() throws IOException {
        out.write(row, 0, rowBytes);
        statementBytes += rowBytes;
        rowBytes = 0;
    }
}
