package io.aplomb.daemon.config;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.console.backend.Platform.Document;
import io.aplomb.console.backend.Platform.Version;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The configuration documents as one machine, local or remote, sees them. The message of an {@link
 * IOException} is suitable for the operator. Thread-safe.
 */
public interface MachineDocuments {
    /**
     * A file of the machine.
     *
     * @param state empty if the file is as the document requires, and no change is in progress
     */
    record FileStatus(Document document, String state) {}

    /**
     * The state of a change.
     *
     * @param outcome its result if it is finished, and otherwise its current step
     */
    record Progress(boolean finished, ActionOutcome outcome) {}

    /** Returns the machine's name. */
    String name();

    /** Returns the files of its running processes. */
    List<FileStatus> documents() throws IOException;

    /** Returns the versions of a document, newest first. */
    List<Version> versions(String document) throws IOException;

    /** Returns the machine's text in a version, or in the current one. */
    String text(String document, Optional<Integer> version) throws IOException;

    /**
     * Prepares the machine for the first text of a file in its daemon's configuration directory.
     *
     * @return false if the machine has the file, cannot run it, or is not in a cluster
     */
    boolean add(String document) throws IOException;

    /** Validates a text without applying it. */
    ActionOutcome check(String document, String text) throws IOException;

    /** Begins a rollout, which continues without the caller, and returns its id. */
    String begin(String document, ChangeRequest request) throws IOException;

    /** Waits a few seconds at most for a rollout to finish, and returns its state. */
    Progress progress(String document, String change) throws IOException;

    /** Validates a text and puts it into this machine's file, without the store. */
    ActionOutcome override(String document, String text) throws IOException;

    /** Replaces a modified file by the text that the document requires, and keeps a copy. */
    ActionOutcome revert(String document) throws IOException;
}
