package io.aplomb.daemon.config;

import java.io.IOException;
import java.nio.file.Path;

/**
 * What changes files. Each of these happens as a whole or not at all, also where the power fails,
 * and has happened when it returns; the history's safety rests on that and on nothing else.
 */
interface Disk {

    /** Gives a file other octets; its owner and its mode stay. A new one is its owner's alone. */
    void write(Path file, byte[] octets) throws IOException;

    /** Gives a file another name in the same folder. */
    void rename(Path from, Path to) throws IOException;

    /** Takes a file away, if it is there. */
    void delete(Path file) throws IOException;
}
