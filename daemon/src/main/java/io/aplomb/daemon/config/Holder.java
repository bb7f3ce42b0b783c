package io.aplomb.daemon.config;

import io.aplomb.api.platform.Outcome;
import java.io.IOException;
import java.nio.file.Path;

/** A process that runs with a document. */
interface Holder {

    /** For people: {@code haproxy 4242}. */
    String name();

    /**
     * Whether it would take these octets for that file; nothing changes.
     *
     * @throws IOException where it does not answer
     */
    Outcome check(Path file, byte[] octets) throws IOException;

    /**
     * Has it read its files again; where it refuses them it goes on with what it had.
     *
     * @throws IOException where it does not answer
     */
    Outcome reload() throws IOException;
}
