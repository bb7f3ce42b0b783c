package io.aplomb.console.backend;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.Outcome;
import io.aplomb.api.platform.Picture;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What the console knows of the platform and can do to it. Every method may be called from any
 * thread and may block for some seconds; {@link IOException} means that the machine or process
 * asked for does not answer, with the reason for a person.
 */
public interface Platform {

    /** How all stands now. A machine that does not answer is in it, as unreachable. */
    Picture picture() throws IOException;

    /**
     * Does what a person wants.
     *
     * @param author who it is, for the history
     */
    Outcome act(Action action, String author) throws IOException;

    /**
     * The incidents of the time that ends now, newest first, as JSON: an array of what {@code
     * aplomb timeline --json} tells of each.
     */
    String incidents(Duration since) throws IOException;

    /** Availability of every service over a time that ends now, as JSON. */
    String availability(Duration since) throws IOException;

    /** What {@code aplomb doctor} finds on every machine, as JSON. */
    String findings() throws IOException;

    /** Configurations of all machines. */
    List<Document> documents() throws IOException;

    /**
     * The text of a configuration.
     *
     * @param version of its history; empty for what is in force
     */
    String text(DocumentName document, Optional<Integer> version) throws IOException;

    /** Its history, newest first. */
    List<Version> versions(DocumentName document) throws IOException;

    /** Whether a text would do there; nothing changes. */
    Outcome check(DocumentName document, String text) throws IOException;

    /**
     * Puts a text in force on all machines named, or on none: where one of them refuses it, the
     * others get back what they had.
     *
     * @param seen the version that the person had before him; where another one is in force by now,
     *     nothing is done
     * @param why in the person's words
     */
    Outcome apply(List<DocumentName> documents, int seen, String text, String author, String why)
            throws IOException;

    /** The newest lines of what a machine's processes log, oldest first. */
    List<String> log(String machine, int lines) throws IOException;

    /**
     * A configuration on a machine.
     *
     * @param name {@code haproxy.cfg}, {@code keepalived.conf}, {@code mon.cf}, {@code cluster}: of
     *     the file that a process was started with; of several of one name, with more of their path
     */
    record DocumentName(String machine, String name) {}

    /**
     * A configuration in force.
     *
     * @param language {@code haproxy}, {@code keepalived}, {@code mon}, {@code cib}
     */
    record Document(DocumentName name, String language, Version current) {}

    /**
     * One state of a configuration.
     *
     * @param number from 1
     * @param atMs in milliseconds since 1970
     * @param author empty where the file was changed by other means
     * @param why in the person's words; may be empty
     */
    record Version(int number, long atMs, String author, String why) {}
}
