package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.acl.GuardedList;
import io.aplomb.base.SourcePosition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A {@code frontend}, {@code backend} or {@code listen} section with its defaults resolved.
 *
 * @param id a unique positive number, shown as {@code iid}
 * @param idForced whether the ID is set explicitly
 * @param frontend present for frontend and listen
 * @param backend present for backend and listen
 */
public record Proxy(
        int id,
        boolean idForced,
        String name,
        Kind kind,
        SourcePosition position,
        Mode mode,
        boolean disabled,
        @Nullable String description,
        Timeouts timeouts,
        HttpSettings http,
        LogSettings log,
        RuleSets rules,
        ErrorReplies errors,
        StatsPage stats,
        @Nullable StickTableSpec stickTable,
        @Nullable FrontendPart frontend,
        @Nullable BackendPart backend) {

    /** Section keyword that declared the proxy. */
    public enum Kind {
        FRONTEND,
        BACKEND,
        LISTEN
    }

    /** Protocol layer at which the proxy operates. */
    public enum Mode {
        TCP,
        HTTP,
        HEALTH
    }

    /**
     * Settings of the frontend side of a proxy.
     *
     * @param maxConn concurrent connections, 0 for the process limit
     * @param rateLimitSessions sessions per second, 0 for no limit
     * @param backlog the listen backlog, 0 for the default
     */
    public record FrontendPart(
            List<Bind> binds,
            int maxConn,
            int rateLimitSessions,
            int backlog,
            @Nullable String defaultBackend,
            GuardedList<UseBackend> useBackends,
            Captures captures,
            @Nullable Monitor monitor,
            @Nullable UniqueId uniqueId,
            boolean socketStats) {
        public FrontendPart {
            binds = List.copyOf(binds);
        }
    }
}
