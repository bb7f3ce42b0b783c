package io.aplomb.balancer.model;

import java.util.List;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Parser for additions to a running configuration, using its syntax and its {@code global} and
 * {@code defaults} sections. Thread-safe, but may block on file I/O.
 */
public interface RuntimeParser {

    /**
     * Parses the server of {@code add server}. It is disabled by default and does not inherit
     * {@code default-server}.
     *
     * @param arguments the name, address and parameters
     * @param id the ID to use unless the parameters set one
     */
    Server server(String backend, List<String> arguments, int id) throws RefusedChangeException;

    /**
     * Parses new contents of a backend's {@code servers-file}.
     *
     * @param ids supplies the ID for a name unless the line sets one
     */
    List<ServersFile.Entry> servers(String backend, String text, ToIntFunction<String> ids)
            throws RefusedChangeException;

    /**
     * Creates a backend without servers.
     *
     * @param defaults the name of the section from which it inherits
     * @param mode null to inherit the mode
     */
    Proxy backend(String name, String defaults, Proxy.@Nullable Mode mode, int id)
            throws RefusedChangeException;

    /**
     * Returns whether an expression in the configuration, such as {@code srv_is_up}, refers to the
     * server.
     */
    boolean isReferenced(String backend, String server);

    /** Parses the assignment of {@code set var}, from an expression or a log format. */
    HttpAction.SetVariable variable(String name, String value, boolean format)
            throws RefusedChangeException;

    /**
     * Returns the TLS settings for {@code set server ssl on}, or null unless {@code default-server}
     * specifies {@code ssl}.
     */
    @Nullable TlsClient standbyTls(String backend, String server);

    /** Returns the current contents of a file named in the configuration. */
    String text(String path) throws RefusedChangeException;
}
