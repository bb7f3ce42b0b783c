package io.aplomb.formats.haproxy.compile;

/**
 * What the loader knows about where the configuration will run.
 *
 * @param hostName name of this machine, the default for the local peer
 * @param localPeer value of {@code -L}, or the host name
 * @param maxConn {@code -n}, which overrides {@code global maxconn}; 0 without
 * @param frontendMaxConn {@code -N}, for frontends that have no {@code maxconn}; 0 without
 */
public record LoadOptions(String hostName, String localPeer, int maxConn, int frontendMaxConn) {

    public static LoadOptions forHost(String hostName) {
        return new LoadOptions(hostName, hostName, 0, 0);
    }

/** Whether {@code -L} names another than the host; {@code localpeer} is ignored then (manual 3.1). */
boolean peerGiven() { return !localPeer.equals(hostName); }
}
