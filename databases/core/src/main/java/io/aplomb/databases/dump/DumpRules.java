package io.aplomb.databases.dump;

import java.io.IOException;
import java.util.Optional;

/**
 * The changes with which the owner of an empty database can load a dump from anywhere. The texts
 * have one character for each byte of the dump. Not thread-safe.
 */
sealed interface DumpRules permits PostgresqlRules, MysqlRules {
    /** Examines a line that is a comment, between two statements. */
    void comment(String line) throws IOException;

    /** Examines a line that begins with a backslash, and fails unless it can be left out. */
    void command(String line) throws IOException;

    /**
     * Returns what is loaded in place of a statement, or empty if it is left out.
     *
     * @param text the statement with its delimiter, or the beginning of a long one
     */
    Optional<String> statement(String text) throws IOException;
}
