package io.aplomb.balancer.model;

import java.util.List;

/**
 * A {@code log-forward} section, which receives and relays syslog messages (manual 3.10).
 *
 * @param binds the TCP listeners
 * @param datagramBinds the UDP listeners
 * @param maxConn the maximum number of concurrent TCP senders
 * @param clientTimeoutMs the idle timeout of a TCP sender, 0 for none
 */
public record LogForward(
        String name,
        List<Bind> binds,
        List<Bind> datagramBinds,
        List<LogTarget> targets,
        int maxConn,
        long clientTimeoutMs) {

    public LogForward {
        binds = List.copyOf(binds);
        datagramBinds = List.copyOf(datagramBinds);
        targets = List.copyOf(targets);
    }
}
