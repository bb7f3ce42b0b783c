package io.aplomb.balancer.model;

import java.util.List;

/**
 * A {@code log-forward} section: takes syslog in and sends it on (manual 3.10).
 *
 * @param binds where it listens with TCP
 * @param datagramBinds where it listens with UDP
 * @param maxConn TCP senders at a time
 * @param clientTimeoutMs how long one of them may be silent; 0 for no limit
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
