package io.aplomb.databases.dump;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The copy of one statement of a dump. It finds the end as the engine's client does, and counts the
 * rows of an INSERT. The lines of a statement that is left out become empty, so that the client's
 * errors have the dump's line numbers. Not thread-safe.
 */
final class StatementCopy {
    /** The part of a statement that the rules see. The rest is copied without being kept. */
    private static final int HEAD_BYTES = 1 << 18;

    /** PostgreSQL's limit for a name, which a tag of dollar quotes is assumed to keep. */
    private static final int MAX_TAG_BYTES = 64;

    /** Longer than each keyword that matters. */
    private static final int MAX_WORD_BYTES = 8;

    private final DumpInput in;
    private final OutputStream out;
    private final DumpRules rules;
    private final boolean postgresql;
    private final StringBuilder head = new StringBuilder();
    private Destination destination = Destination.HEAD;

    private String lastWord = "";
    private int parentheses;

    /** The depth of BEGIN ATOMIC and CASE, inside which a semicolon ends no statement. */
    private int blocks;

    private long rows;

    /** The places to which a byte can go. */
    private enum Destination {
        HEAD,
        OUTPUT,
        NOWHERE
    }

    StatementCopy(DumpInput in, OutputStream out, DumpRules rules) {
        this.in = in;
        this.out = out;
        this.rules = rules;
        this.postgresql = rules instanceof PostgresqlRules;
    }

    /** Copies the statement with its delimiter, and returns its beginning. */
    String run(String delimiter) throws IOException {
        while (!in.isAt(delimiter) || (postgresql && parentheses + blocks > 0)) {
            token(delimiter);
        }
        copy(delimiter.length());
        decide();
        return head.toString();
    }

    /** Returns the number of lists after the keyword VALUES. */
    long rows() {
        return rows;
    }

    private void token(String delimiter) throws IOException {
        int next = in.peek(0);
        if (next == '\'' || next == '"' || (next == '`' && !postgresql)) {
            quoted(!postgresql && next != '`');
        } else if (postgresql && (in.isAt("E'") || in.isAt("e'"))) {
            copy(1);
            quoted(true);
        } else if (postgresql && next == '$') {
            dollarQuoted();
        } else if (postgresql && next == '\\') {
            throw new IOException("a statement contains a command of psql; remove it");
        } else if (isLetter(next)) {
            word(delimiter);
        } else if (isLineComment(in, postgresql)) {
            copyThrough("\n");
        } else if (isBlockComment(in, postgresql)) {
            copy(2);
            copyThrough("*/");
        } else {
            if (next == '(' && parentheses == 0 && lastWord.equalsIgnoreCase("VALUES")) {
                rows++;
            }
            parentheses += next == '(' ? 1 : next == ')' && parentheses > 0 ? -1 : 0;
            copy(1);
        }
    }

    static boolean isLineComment(DumpInput in, boolean postgresql) throws IOException {
        return postgresql ? in.isAt("--") : in.isAt("#") || (in.isAt("--") && in.peek(2) <= ' ');
    }

    /** MariaDB and MySQL execute a comment that has an exclamation mark. */
    static boolean isBlockComment(DumpInput in, boolean postgresql) throws IOException {
        return in.isAt("/*") && (postgresql || !(in.isAt("/*!") || in.isAt("/*M!")));
    }

    private static boolean isLetter(int value) {
        return value >= 0x80 || value == '_' || Character.isLetterOrDigit(value);
    }

    private void word(String delimiter) throws IOException {
        StringBuilder word = new StringBuilder();
        while (isLetter(in.peek(0)) || (in.peek(0) == '$' && !in.isAt(delimiter))) {
            if (parentheses == 0 && word.length() < MAX_WORD_BYTES) {
                word.append((char) in.peek(0));
            }
            copy(1);
        }
        if (parentheses > 0) {
            return;
        }
        String text = word.toString();
        if ((text.equalsIgnoreCase("ATOMIC") && lastWord.equalsIgnoreCase("BEGIN"))
                || (blocks > 0 && text.equalsIgnoreCase("CASE"))) {
            blocks++;
        } else if (blocks > 0 && text.equalsIgnoreCase("END")) {
            blocks--;
        }
        lastWord = text;
    }

    private void quoted(boolean hasEscapes) throws IOException {
        int quote = in.peek(0);
        copy(1);
        while (in.peek(0) != quote || in.peek(1) == quote) {
            copy(in.peek(0) == quote || (hasEscapes && in.peek(0) == '\\') ? 2 : 1);
        }
        copy(1);
    }

    private void dollarQuoted() throws IOException {
        StringBuilder tag = new StringBuilder("$");
        while (tag.length() < MAX_TAG_BYTES && isLetter(in.peek(tag.length()))) {
            tag.append((char) in.peek(tag.length()));
        }
        // A parameter, such as $1, begins no quotation.
        if (in.peek(tag.length()) != '$' || Character.isDigit(in.peek(1))) {
            copy(1);
            return;
        }
        copy(tag.length() + 1);
        copyThrough(tag + "$");
    }

    private void copyThrough(String end) throws IOException {
        while (!in.isAt(end)) {
            copy(1);
        }
        copy(end.length());
    }

    private void copy(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            int value = in.take();
            if (destination == Destination.HEAD) {
                head.append((char) value);
                if (head.length() == HEAD_BYTES) {
                    decide();
                }
            } else if (destination == Destination.OUTPUT || value == '\n') {
                out.write(value);
            }
        }
    }

    private void decide() throws IOException {
        if (destination == Destination.HEAD) {
            String text = head.toString();
            Optional<String> loaded = rules.statement(text);
            out.write(
                    loaded.orElseGet(() -> text.replaceAll("[^\n]+", ""))
                            .getBytes(StandardCharsets.ISO_8859_1));
            destination = loaded.isPresent() ? Destination.OUTPUT : Destination.NOWHERE;
        }
    }
}
