package io.aplomb.balancer.haproxy.compile;

import java.util.List;

/**
 * Host and command-line settings that affect loading.
 *
 * @param hostName the host name, which is the default local peer name
 * @param localPeer the value of {@code -L}, or the host name
 * @param maxConn {@code -n}, which overrides {@code global maxconn}; 0 if absent
 * @param frontendMaxConn {@code -N}, for frontends without {@code maxconn}; 0 if absent
 * @param debugFlags the options that start with {@code -d} (management guide, section 3)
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
     * Returns whether {@code -L} sets a name other than the host name, in which case {@code
     * localpeer} is ignored (manual 3.1).
     */
    boolean hasExplicitPeer() {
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
