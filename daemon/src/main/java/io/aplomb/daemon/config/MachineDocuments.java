package io.aplomb.daemon.config;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.console.backend.Platform.Document;
import io.aplomb.console.backend.Platform.Version;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The configuration documents of one machine, local or remote. A change has two phases, so that
 * several machines apply it or none does: it is activated, then confirmed once all the others have
 * activated it too. An {@link IOException} means that the machine does not respond or has no such
 * document; its message is suitable for the operator. Thread-safe.
 */
public interface MachineDocuments {

    /** Returns the machine's name. */
    String name();

    /** Returns the documents of its running processes. */
    List<Document> documents() throws IOException;

    /** Returns the versions of a document, newest first. */
    List<Version> versions(String document) throws IOException;

    /** Returns the text of a version, or of the active one. */
    String text(String document, Optional<Integer> version) throws IOException;

    /** Validates a text without applying it. */
    ActionOutcome check(String document, String text) throws IOException;

    /** Activates a text, or leaves everything unchanged. */
    PrepareResult begin(String document, ConfigChange change) throws IOException;

    /**
     * Finishes a pending change.
     *
     * @param keep true to commit it, false to roll it back
     */
    ActionOutcome end(String document, String change, boolean keep) throws IOException;
}
