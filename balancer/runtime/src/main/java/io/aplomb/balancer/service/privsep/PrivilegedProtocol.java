package io.aplomb.balancer.service.privsep;

/**
 * The protocol between the proxy and its privileged process. The proxy writes a request line to a
 * pipe. The response consists of packets, so that it is delimited even if its writer dies. The
 * first byte of a packet gives its type; any other output of the JVM or the shell is treated as an
 * error message.
 *
 * <p>The program on disk may be newer than the running proxy, so any format change requires a new
 * request name.
 */
final class PrivilegedProtocol {

    /** Requests the files. The response is a {@link io.aplomb.balancer.tls.PrivilegedFileSet}. */
    static final String FILES = "files";

    /**
     * Requests sockets for the bind lines named after it. For each line in the configuration, the
     * response has a {@link #SOCKET} packet, or an error line in {@link #DATA} packets.
     */
    static final String SOCKETS = "sockets";

    /** Packet type: a chunk of the response. */
    static final byte DATA = 1;

    /** Packet type: the name of a bind line, with one file descriptor. */
    static final byte SOCKET = 2;

    /** Packet type: the exit status in digits, sent by the shell. */
    static final byte END = 3;

    /** A packet must fit the socket buffer; this is well below the default size. */
    static final int PACKET_BYTES = 32 * 1024;

    /**
     * The worker gives up after this time, for example on a dead file server or a proxy that does
     * not read.
     */
    static final int WORKER_TIMEOUT_S = 30;

    private PrivilegedProtocol() {}
}
