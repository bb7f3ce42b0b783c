package io.aplomb.daemon.config;

import io.aplomb.api.platform.Outcome;
import io.aplomb.console.backend.Platform.Document;
import io.aplomb.console.backend.Platform.Version;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The documents of one machine, this one or another. A change comes in two steps, so that several
 * machines take it or none: it is put in force, and confirmed when all others have it in force,
 * too. {@link IOException} means that the machine does not answer, or has no document of that name;
 * the message is for a person. Any thread.
 */
public interface Machine {

    /** Of the machine. */
    String name();

    /** Those of its running processes. */
    List<Document> documents() throws IOException;

    /** The newest first. */
    List<Version> versions(String document) throws IOException;

    /** What is in force, or was at a version. */
    String text(String document, Optional<Integer> version) throws IOException;

    /** Whether a text would do; nothing changes. */
    Outcome check(String document, String text) throws IOException;

    /** Puts a text in force, or leaves all as it was. */
    Begun begin(String document, Change change) throws IOException;

    /**
     * Ends a change that has begun.
     *
     * @param keep whether it stays, or what was before comes back
     */
    Outcome end(String document, String change, boolean keep) throws IOException;
}
