package io.aplomb.console.backend;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.api.platform.ApplicationStatus;
import io.aplomb.api.platform.CommandRun;
import io.aplomb.api.platform.DatabaseWorkload;
import io.aplomb.api.platform.LogSearch;
import io.aplomb.api.platform.PlatformCommand;
import io.aplomb.api.platform.PlatformSnapshot;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The console's interface to the platform. Every method is thread-safe and may block for several
 * seconds. An {@link IOException} means that the target machine or process does not respond; its
 * message is suitable for the operator.
 */
public interface Platform {

    /** Returns the current status. Machines that do not respond are included as unreachable. */
    PlatformSnapshot snapshot() throws IOException;

    /**
     * Executes an operator action.
     *
     * @param author the user name to record in the history
     */
    ActionOutcome act(Action action, String author) throws IOException;

    /**
     * Starts a command of a platform on one of its machines.
     *
     * @param author the user name to record in the history
     */
    CommandRun start(PlatformCommand command, String author) throws IOException;

    /** Returns the progress of a command that {@link #start} has returned, if it is still known. */
    Optional<CommandRun> progress(String machine, String id) throws IOException;

    /**
     * Returns the incidents of the given period up to now, newest first, as a JSON array in the
     * format of {@code aplomb timeline --json}.
     */
    String incidents(Duration since) throws IOException;

    /** Returns the availability of every service over the given period up to now, as JSON. */
    String availability(Duration since) throws IOException;

    /** Returns the findings of {@code aplomb doctor} for every machine, as JSON. */
    String findings(boolean french) throws IOException;

    /** Returns the configuration documents of all machines. */
    List<Document> documents() throws IOException;

    /**
     * Returns the text of a configuration.
     *
     * @param version a version from its history; empty for the active one
     */
    String text(DocumentName document, Optional<Integer> version) throws IOException;

    /** Returns the history of a configuration, newest first. */
    List<Version> versions(DocumentName document) throws IOException;

    /** Validates a text for the given configuration without applying it. */
    ActionOutcome check(DocumentName document, String text) throws IOException;

    /**
     * Applies a text to all named configurations or to none: if one machine rejects it, the others
     * are rolled back.
     *
     * @param baseVersion the version that the user edited; nothing is applied if another version
     *     has become active
     * @param why the user's reason for the change
     */
    ActionOutcome apply(
            List<DocumentName> documents, int baseVersion, String text, String author, String why)
            throws IOException;

    /** Returns the latest log lines of a machine's processes, oldest first. */
    List<String> log(String machine, int lines) throws IOException;

    /** Returns the applications of the platform file, if one has been applied. */
    List<ApplicationStatus> applications() throws IOException;

    /** Returns the history of a period, in the format of {@code aplomb history --json}. */
    String history(long fromMs, long toMs, int points) throws IOException;

    /** Returns the latest lines of an application's output on all machines, oldest first. */
    List<String> applicationLog(LogSearch search) throws IOException;

    /** Returns the statements and the waits for locks of a node's server in a replica set. */
    DatabaseWorkload workload(String database, String node) throws IOException;

    /**
     * Identifies a configuration on a machine.
     *
     * @param name {@code cluster}, or the name of the file that a process was started with ({@code
     *     haproxy.cfg}, {@code keepalived.conf}, {@code mon.cf}), with parent directories if needed
     *     to make it unique
     */
    record DocumentName(String machine, String name) {}

    /**
     * An active configuration.
     *
     * @param language {@code haproxy}, {@code keepalived}, {@code mon} or {@code cib}
     */
    record Document(DocumentName name, String language, Version current) {}

    /**
     * One version of a configuration.
     *
     * @param number the version number, from 1
     * @param atMs the time of the change, in epoch milliseconds
     * @param author empty if the file was changed by other means
     * @param why the author's reason; may be empty
     */
    record Version(int number, long atMs, String author, String why) {}
}
