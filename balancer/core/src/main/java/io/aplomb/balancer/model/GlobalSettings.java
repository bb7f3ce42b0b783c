package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.facts.VariableScope;
import io.aplomb.http.Dialect;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The {@code global} section (HAProxy manual, section 3).
 *
 * @param maxConn concurrent client connections of the process, 0 for automatic
 * @param maxConnRate accepted connections per second, 0 for no limit
 * @param maxSessRate sessions per second, 0 for no limit
 * @param maxSslConn concurrent client and server TLS connections, 0 for no limit
 * @param maxSslRate accepted TLS connections per second, 0 for no limit
 * @param threads the number of event loops ({@code nbthread}), 0 for automatic
 * @param statsMaxConn concurrent connections on all {@code statsSockets}
 * @param statsTimeoutMs the idle timeout of those connections
 * @param spreadChecksPercent jitter added to check intervals, 0..50
 * @param hardStopAfterMs the maximum duration of a drain, 0 for no limit
 */
public record GlobalSettings(
        ProcessSettings process,
        List<LogTarget> logTargets,
        @Nullable String logTag,
        @Nullable String logSendHostname,
        int maxConn,
        int maxConnRate,
        int maxSessRate,
        int maxSslConn,
        int maxSslRate,
        int threads,
        List<StatsSocket> statsSockets,
        int statsMaxConn,
        long statsTimeoutMs,
        int spreadChecksPercent,
        long hardStopAfterMs,
        @Nullable String serverStateFile,
        @Nullable String serverStateBase,
        TlsDefaults tls,
        Tuning tuning,
        List<HttpAction.SetVariable> processVariables) {

    public GlobalSettings {
        logTargets = List.copyOf(logTargets);
        statsSockets = List.copyOf(statsSockets);
        processVariables = List.copyOf(processVariables);
    }

    /**
     * Identity and environment of the process.
     *
     * @param uid from {@code user} or {@code uid}; -1 to keep the caller's
     * @param gid from {@code group} or {@code gid}; -1 to keep the caller's
     */
    public record ProcessSettings(
            boolean daemon,
            boolean quiet,
            boolean debug,
            Lifecycle lifecycle,
            @Nullable String pidFile,
            @Nullable String chroot,
            @Nullable String user,
            @Nullable String group,
            int uid,
            int gid,
            @Nullable String node,
            @Nullable String description,
            @Nullable String localPeer,
            ProcessLimits limits) {}

    /**
     * TLS settings that sections inherit.
     *
     * @param verifyServers whether {@code server ... ssl} lines without {@code verify} check the
     *     certificate ({@code ssl-server-verify}, default required)
     * @param bindFlags the arguments of {@code ssl-default-bind-options} other than protocol
     *     versions
     * @param serverFlags the same for {@code ssl-default-server-options}
     * @param watchFiles whether certificates are reloaded as soon as they change on disk ({@code
     *     ssl-watch-files})
     */
    public record TlsDefaults(
            boolean verifyServers,
            CertificateSearch search,
            @Nullable String bindCiphers,
            @Nullable String bindCipherSuites,
            @Nullable String bindCurves,
            @Nullable String serverCiphers,
            @Nullable String serverCipherSuites,
            @Nullable String serverCurves,
            @Nullable String bindMinVersion,
            @Nullable String bindMaxVersion,
            @Nullable String serverMinVersion,
            @Nullable String serverMaxVersion,
            List<String> bindFlags,
            List<String> serverFlags,
            TlsTuning tuning,
            boolean watchFiles) {
        public TlsDefaults {
            bindFlags = List.copyOf(bindFlags);
            serverFlags = List.copyOf(serverFlags);
        }
    }

    /**
     * The {@code tune.*} values that affect behaviour rather than just performance.
     *
     * @param bufferSizeBytes {@code tune.bufsize}: limits a message head and a buffered body
     * @param maxRewriteBytes {@code tune.maxrewrite}: space reserved for header rewriting
     * @param boundsRewrites whether {@code tune.maxrewrite} is set explicitly, in which case rules
     *     get no more than that space when a body fills the buffer
     * @param maxHeaders {@code tune.http.maxhdr}
     * @param cookieLength {@code tune.http.cookielen}: captured cookie bytes
     * @param logUriBytes {@code tune.http.logurilen}
     * @param idlePoolLow {@code tune.pool-low-conn}
     * @param http2 {@code tune.h2.*}
     * @param compression the limits on response compression
     */
    public record Tuning(
            int bufferSizeBytes,
            int maxRewriteBytes,
            boolean boundsRewrites,
            int maxHeaders,
            int cookieLength,
            int logUriBytes,
            int idlePoolLow,
            KernelTuning kernel,
            Http2 http2,
            Compression.Limits compression,
            Http1 http1,
            Checks checks,
            VariableLimits variables) {

        /** The defaults of HAProxy 2.6. */
        public static final Tuning DEFAULT =
                new Tuning(
                        16_384,
                        1_024,
                        false,
                        101,
                        63,
                        1_024,
                        0,
                        KernelTuning.NONE,
                        Http2.DEFAULT,
                        Compression.Limits.DEFAULT,
                        Http1.DEFAULT,
                        Checks.DEFAULT,
                        VariableLimits.NONE);
    }

    /**
     * HTTP/2 settings advertised to peers (RFC 9113 section 6.5.2).
     *
     * @param headerTableBytes {@code tune.h2.header-table-size}
     * @param frontend for clients: {@code tune.h2.fe.*}
     * @param backend for servers: {@code tune.h2.be.*}
     * @param maxTotalStreams {@code tune.h2.fe.max-total-streams}, 0 for no limit
     * @param maxFrameBytes {@code tune.h2.max-frame-size}
     * @param offersWebSocket whether WebSocket support is advertised to clients; false with {@code
     *     h2-workaround-bogus-websocket-clients}
     */
    public record Http2(
            int headerTableBytes,
            Side frontend,
            Side backend,
            int maxTotalStreams,
            int maxFrameBytes,
            boolean offersWebSocket) {

        /** The defaults of HAProxy 2.6. */
        public static final Http2 DEFAULT =
                new Http2(4_096, Side.DEFAULT, Side.DEFAULT, 0, 16_384, true);

        /**
         * Settings that can differ between the client and server sides.
         *
         * @param initialWindowBytes {@code initial-window-size}
         * @param maxConcurrentStreams {@code max-concurrent-streams}
         * @param glitchesThreshold {@code glitches-threshold}, 0 for none
         */
        public record Side(
                int initialWindowBytes, int maxConcurrentStreams, int glitchesThreshold) {
            public static final Side DEFAULT = new Side(65_535, 100, 0);
        }
    }

    /**
     * Workarounds for non-compliant HTTP/1 peers.
     *
     * @param fieldCase {@code h1-case-adjust}: header spellings by lower-case name
     * @param payloadWithAnyMethod {@code h1-accept-payload-with-any-method}
     * @param dialect {@code h1-dialect}
     */
    public record Http1(
            Map<String, String> fieldCase, boolean payloadWithAnyMethod, Dialect dialect) {
        public static final Http1 DEFAULT = new Http1(Map.of(), false, Dialect.HAPROXY);

        public Http1 {
            fieldCase = Map.copyOf(fieldCase);
        }
    }

    /**
     * Settings for all health checks.
     *
     * @param maxSpreadMs {@code max-spread-checks}: the period over which the initial checks are
     *     spread, 0 to use their intervals
     * @param neverSendLocal {@code pp2-never-send-local}
     */
    public record Checks(long maxSpreadMs, boolean neverSendLocal) {
        public static final Checks DEFAULT = new Checks(0, false);
    }

    /**
     * {@code tune.vars.*-max-size}.
     *
     * @param totalBytes the limit for all variables in the process, 0 for none
     * @param scopeBytes the limit per session, request or check; 0 or absent for none
     */
    public record VariableLimits(int totalBytes, Map<VariableScope, Integer> scopeBytes) {
        public static final VariableLimits NONE = new VariableLimits(0, Map.of());

        public VariableLimits {
            scopeBytes = Map.copyOf(scopeBytes);
        }
    }
}
