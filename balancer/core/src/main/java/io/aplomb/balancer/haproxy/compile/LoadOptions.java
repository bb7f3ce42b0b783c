package io.aplomb.balancer.haproxy.compile;

import java.util.List;

/**
 * What the loader knows about where the configuration will run.
 *
 * @param hostName name of this machine, the default for the local peer
 * @param localPeer value of {@code -L}, or the host name
 * @param maxConn {@code -n}, which overrides {@code global maxconn}; 0 without
 * @param frontendMaxConn {@code -N}, for frontends that have no {@code maxconn}; 0 without
 * @param debugFlags the options that begin with {@code -d} (management guide 3)
 */
public record LoadOptions(
        String hostName,
        String localPeer,
        int maxConn,
        int frontendMaxConn,
        List<String> debugFlags) {

    public LoadOptions {
        debugFlags = List.copyOf(debugFlags);
    }

    public static LoadOptions forHost(String hostName) {
        return new LoadOptions(hostName, hostName, 0, 0, List.of());
    }

    /**
     * Whether {@code -L} names another than the host; {@code localpeer} is ignored then (manual
     * 3.1).
     */
    boolean peerGiven() {
        return !localPeer.equals(hostName);
    }

    boolean showsDiagLines() {
        return debugFlags.contains("-dD");
    }

    boolean verifiesServers() {
        return !debugFlags.contains("-dV");
    }

    boolean startsWithUnknownNames() {
        return debugFlags.contains("-dr");
    }
}
