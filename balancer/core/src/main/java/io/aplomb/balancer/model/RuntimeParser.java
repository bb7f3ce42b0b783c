package io.aplomb.balancer.model;

import java.util.List;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads what is added to a running configuration, in its language and with its {@code global} and
 * {@code defaults} sections. Any thread that may wait for a file.
 */
public interface RuntimeParser {

    /**
     * The server of {@code add server}: disabled unless it says otherwise, and without {@code
     * default-server}.
     *
     * @param words name, address, parameters
     * @param id its number unless it asks for one
     */
    Server server(String backend, List<String> words, int id) throws RefusedChangeException;

    /**
     * The servers in a new text of a backend's {@code servers-file}.
     *
     * @param ids gives a name its number unless the line asks for one
     */
    List<ServersFile.Entry> servers(String backend, String text, ToIntFunction<String> ids)
            throws RefusedChangeException;

    /**
     * A backend without servers.
     *
     * @param defaults the name of the section it inherits from
     * @param mode null for that section's
     */
    Proxy backend(String name, String defaults, Proxy.@Nullable Mode mode, int id)
            throws RefusedChangeException;

    /** Whether an expression of the configuration names a server, as {@code srv_is_up} does. */
    boolean isReferenced(String backend, String server);

    /** The assignment of {@code set var}, from an expression or else a log format. */
    HttpAction.SetVariable variable(String name, String value, boolean format)
            throws RefusedChangeException;

    /**
     * What {@code set server ssl on} speaks: null unless {@code default-server} says {@code ssl}.
     */
    @Nullable TlsClient standbyTls(String backend, String server);

    /** What a file that the configuration names holds now. */
    String text(String path) throws RefusedChangeException;
}
