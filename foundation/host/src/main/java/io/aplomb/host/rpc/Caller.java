package io.aplomb.host.rpc;

import java.io.IOException;
import java.io.PrintStream;
import java.util.Optional;

/**
 * The client of a command line or an interactive operation, giving access to its output streams,
 * files and terminal.
 *
 * <p>Not thread-safe.
 */
public interface Caller {
    /** The size of a file that {@link #readFile} returns, which is that of one message. */
    int MAX_FILE_BYTES = Frame.MAX_BYTES;

    /** Returns the command line and its environment. An operation has no arguments. */
    AdminRequest request();

    /** Returns the client's standard output. */
    PrintStream out();

    /** Returns the client's standard error. Progress that is printed here needs no flush. */
    PrintStream err();

    /**
     * Reads a file with the client's permissions.
     *
     * @param path a path, resolved against the client's working directory, or {@code -} for
     *     standard input
     * @throws IOException if the file cannot be read; the message gives the reason without the path
     */
    byte[] readFile(String path) throws IOException;

    /**
     * Writes a file atomically with the client's permissions.
     *
     * @throws IOException if the file cannot be written; the message gives the reason without the
     *     path
     */
    void writeFile(String path, byte[] content) throws IOException;

    /**
     * Prompts the user for one line of input.
     *
     * @param secret whether to hide the typed characters
     * @return the line, or empty if the user cannot be prompted
     */
    Optional<String> ask(String prompt, boolean secret) throws IOException;

    /**
     * Waits up to {@code waitMs} for a key press, for use by live views.
     *
     * @return the key, or empty on timeout
     */
    Optional<Character> key(long waitMs) throws IOException;
}
