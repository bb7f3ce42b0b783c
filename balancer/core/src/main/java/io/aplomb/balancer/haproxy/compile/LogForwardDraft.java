package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.LogTarget;
import java.util.ArrayList;
import java.util.List;

/** Mutable state of a {@code log-forward} section being parsed. */
final class LogForwardDraft {

    /** HAProxy's default for {@code maxconn}. */
    private static final int DEFAULT_MAX_CONNECTIONS = 10;

    final String name;
    final List<BindDraft> binds = new ArrayList<>();
    final List<BindDraft> datagramBinds = new ArrayList<>();
    final List<LogTarget> targets = new ArrayList<>();
    boolean useGlobal;
    int maxConn = DEFAULT_MAX_CONNECTIONS;
    int backlog;
    long clientTimeoutMs;

    LogForwardDraft(String name) {
        this.name = name;
    }
}
