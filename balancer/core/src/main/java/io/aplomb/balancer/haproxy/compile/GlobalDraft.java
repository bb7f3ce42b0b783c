package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.facts.VariableScope;
import io.aplomb.balancer.model.Compression;
import io.aplomb.balancer.model.GlobalSettings;
import io.aplomb.balancer.model.GlobalSettings.Http2;
import io.aplomb.balancer.model.GlobalSettings.ProcessSettings;
import io.aplomb.balancer.model.GlobalSettings.TlsDefaults;
import io.aplomb.balancer.model.GlobalSettings.Tuning;
import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.model.LogTarget;
import io.aplomb.balancer.model.PeersSection;
import io.aplomb.balancer.model.StatsSocket;
import io.aplomb.http.Dialect;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Mutable settings of the {@code global} sections being parsed. Multiple sections accumulate. */
final class GlobalDraft {

    /** Default for {@code stats timeout} (manual 3.1). */
    private static final long DEFAULT_STATS_TIMEOUT_MS = 10_000;

    /** Default for {@code stats maxconn} (manual 3.1). */
    private static final int DEFAULT_STATS_MAX_CONN = 10;

    boolean daemon;
    boolean quiet;
    boolean debug;
    final LifecycleDraft lifecycle = new LifecycleDraft();

    /** {@code zero-warning}: any warning rejects the configuration. */
    boolean zeroWarning;

    /** {@code external-check}: checks may run programs. */
    boolean externalCheck;

    @Nullable String pidFile;
    @Nullable String chroot;
    @Nullable String user;
    @Nullable String group;
    int uid = -1;
    int gid = -1;
    @Nullable String node;
    @Nullable String description;
    @Nullable String localPeer;

    /**
     * The environment after {@code setenv} and related directives; null for a configuration
     * translated from another language.
     */
    @Nullable Map<String, String> environment;

    final LimitsDraft limits = new LimitsDraft();

    final List<LogTarget> logTargets = new ArrayList<>();

    /**
     * The log targets for {@code log-forward}, where a target without a format keeps the original
     * header.
     */
    final List<LogTarget> forwardTargets = new ArrayList<>();

    @Nullable String logTag;
    @Nullable String logSendHostname;
    boolean rejectsPrivilegedPorts;
    int maxConn;
    int maxConnRate;
    int maxSessRate;
    int maxSslConn;
    int maxSslRate;
    int threads;
    final List<StatsSocket> statsSockets = new ArrayList<>();
    int statsMaxConn = DEFAULT_STATS_MAX_CONN;
    long statsTimeoutMs = DEFAULT_STATS_TIMEOUT_MS;
    int spreadChecksPercent;
    long hardStopAfterMs;
    @Nullable String serverStateFile;
    @Nullable String serverStateBase;
    final List<HttpAction.SetVariable> processVariables = new ArrayList<>();

    boolean verifyServers = true;
    @Nullable String caBase;
    @Nullable String crtBase;
    @Nullable String keyBase;
    @Nullable String bindCiphers;
    @Nullable String bindCipherSuites;
    @Nullable String bindCurves;
    @Nullable String serverCiphers;
    @Nullable String serverCipherSuites;
    @Nullable String serverCurves;
    @Nullable String bindMinVersion;
    @Nullable String bindMaxVersion;
    @Nullable String serverMinVersion;
    @Nullable String serverMaxVersion;
    final List<String> bindFlags = new ArrayList<>();
    final List<String> serverFlags = new ArrayList<>();
    final CertificateSearchDraft certificates = new CertificateSearchDraft();
    final TlsTuningDraft tlsTuning = new TlsTuningDraft();
    boolean watchesFiles = true;

    /** The {@code httpclient.*} settings, which include the CAs trusted for an ACME directory. */
    final HttpClientDraft httpClient = new HttpClientDraft();

    @Nullable String unixBindPrefix;
    int unixBindMode = -1;
    int unixBindUid = -1;
    int unixBindGid = -1;
    @Nullable String unixBindUser;
    @Nullable String unixBindGroup;

    int bufferSizeBytes = Tuning.DEFAULT.bufferSizeBytes();
    int maxRewriteBytes = Tuning.DEFAULT.maxRewriteBytes();
    boolean boundsRewrites;
    int stickCounters = CounterActions.DEFAULT_COUNTERS;
    int maxHeaders = Tuning.DEFAULT.maxHeaders();
    int cookieLength = Tuning.DEFAULT.cookieLength();
    int logUriBytes = Tuning.DEFAULT.logUriBytes();
    int headerTableBytes = Http2.DEFAULT.headerTableBytes();
    final Http2SideDraft http2 = new Http2SideDraft();
    final Http2SideDraft http2Frontend = new Http2SideDraft();
    final Http2SideDraft http2Backend = new Http2SideDraft();
    int maxTotalStreams;
    int maxFrameBytes = Http2.DEFAULT.maxFrameBytes();
    boolean offersWebSocket = Http2.DEFAULT.offersWebSocket();
    long compressedBytesPerSecond = Compression.Limits.DEFAULT.inputBytesPerSecond();
    int compressionCpuPercent = Compression.Limits.DEFAULT.cpuPercent();
    final ZlibDraft zlib = new ZlibDraft();
    int peerUpdatesAtOnce = PeersSection.DEFAULT_UPDATES_AT_ONCE;
    int compressionLevel = Compression.Limits.DEFAULT.level();
    int idlePoolLow = Tuning.DEFAULT.idlePoolLow();
    final KernelDraft kernel = new KernelDraft();
    final Map<String, String> fieldCase = new HashMap<>();
    boolean payloadWithAnyMethod;
    Dialect dialect = Dialect.HAPROXY;
    long maxSpreadChecksMs;
    boolean neverSendLocal;
    int variableBytes;
    final Map<VariableScope, Integer> scopeBytes = new HashMap<>();

    TlsDefaults tls() {
        return new TlsDefaults(
                verifyServers,
                certificates.build(crtBase, caBase),
                bindCiphers,
                bindCipherSuites,
                bindCurves,
                serverCiphers,
                serverCipherSuites,
                serverCurves,
                bindMinVersion,
                bindMaxVersion,
                serverMinVersion,
                serverMaxVersion,
                bindFlags,
                serverFlags,
                tlsTuning.build(),
                watchesFiles);
    }

    GlobalSettings build() {
        return new GlobalSettings(
                new ProcessSettings(
                        daemon,
                        quiet,
                        debug,
                        lifecycle.build(),
                        pidFile,
                        chroot,
                        user,
                        group,
                        uid,
                        gid,
                        node,
                        description,
                        localPeer,
                        limits.build()),
                logTargets,
                logTag,
                logSendHostname,
                maxConn,
                maxConnRate,
                maxSessRate,
                maxSslConn,
                maxSslRate,
                threads,
                statsSockets,
                statsMaxConn,
                statsTimeoutMs,
                spreadChecksPercent,
                hardStopAfterMs,
                serverStateFile,
                serverStateBase,
                tls(),
                new Tuning(
                        bufferSizeBytes,
                        maxRewriteBytes,
                        boundsRewrites,
                        maxHeaders,
                        cookieLength,
                        logUriBytes,
                        idlePoolLow,
                        kernel.build(),
                        new Http2(
                                headerTableBytes,
                                http2Frontend.over(http2.over(Http2.Side.DEFAULT)),
                                http2Backend.over(http2.over(Http2.Side.DEFAULT)),
                                maxTotalStreams,
                                maxFrameBytes,
                                offersWebSocket),
                        new Compression.Limits(
                                compressedBytesPerSecond,
                                compressionCpuPercent,
                                compressionLevel,
                                zlib.build()),
                        new GlobalSettings.Http1(fieldCase, payloadWithAnyMethod, dialect),
                        new GlobalSettings.Checks(maxSpreadChecksMs, neverSendLocal),
                        new GlobalSettings.VariableLimits(variableBytes, scopeBytes)),
                processVariables);
    }
}
