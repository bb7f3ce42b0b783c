package io.aplomb.balancer.service.privsep;

/**
 * What proxy and porter say to each other. The proxy writes a line into a pipe. The answer comes in
 * packets, so that it has an end even if its writer dies: the first octet of each tells its kind,
 * and whatever else the Java machine or the shell prints is a complaint.
 *
 * <p>The program on the disk may be a newer one than the proxy that asks: when a form changes, so
 * must the word that asks for it.
 */
final class Errand {

    /** Answered by a {@link io.aplomb.balancer.tls.Handout}. */
    static final String FILES = "files";

    /**
     * The names of bind lines follow. Answered, for each that the configuration has, by {@link
     * #SOCKET} or by a line of {@link #DATA} that says why not.
     */
    static final String SOCKETS = "sockets";

    /** A piece of the answer. */
    static final byte DATA = 1;

    /** The name of a bind line, with one descriptor. */
    static final byte SOCKET = 2;

    /** From the shell: the exit status in digits. */
    static final byte END = 3;

    /** Well within a socket's usual buffer, which a packet has to fit. */
    static final int PACKET_BYTES = 32 * 1024;

    /** After so long the reader gives up: on a dead file server, or a proxy that does not read. */
    static final int LIMIT_S = 30;

    private Errand() {}
}
