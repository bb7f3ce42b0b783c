package io.aplomb.balancer.observability.stats;

/** The fields of {@code show info} in HAProxy's order (management guide 9.3). */
public enum InfoField {
    NAME("Name", "POS", Column.Type.STR, "Name of the program"),
    VERSION("Version", "POS", Column.Type.STR, "Version of the program"),
    RELEASE_DATE("Release_date", "POS", Column.Type.STR, "Date of this version"),
    NBTHREAD("Nbthread", "CGS", Column.Type.U32, "Event loops"),
    NBPROC("Nbproc", "CGS", Column.Type.U32, "Processes, always 1"),
    PROCESS_NUM("Process_num", "KGP", Column.Type.U32, "Number of the process, always 1"),
    PID("Pid", "SGP", Column.Type.U32, "Process id"),
    UPTIME("Uptime", "MDP", Column.Type.STR, "Time since the start"),
    UPTIME_SEC("Uptime_sec", "MDP", Column.Type.U32, "Seconds since the start"),
    MEMMAX_MB("Memmax_MB", "CLP", Column.Type.U32, "Memory limit in megabytes"),
    POOL_ALLOC_MB("PoolAlloc_MB", "MGP", Column.Type.U32, "Megabytes of memory reserved"),
    POOL_USED_MB("PoolUsed_MB", "MGP", Column.Type.U32, "Megabytes of memory in use"),
    POOL_FAILED("PoolFailed", "MCP", Column.Type.U32, "Allocations that failed"),
    ULIMIT_N("Ulimit-n", "CLP", Column.Type.U32, "File descriptors allowed"),
    MAXSOCK("Maxsock", "CLP", Column.Type.U32, "Sockets allowed"),
    MAXCONN("Maxconn", "CLP", Column.Type.U32, "Connections allowed at once"),
    HARD_MAXCONN("Hard_maxconn", "CLP", Column.Type.U32, "Upper bound of Maxconn"),
    CURR_CONNS("CurrConns", "MGP", Column.Type.U32, "Connections open now"),
    CUM_CONNS("CumConns", "MCP", Column.Type.U32, "Connections so far"),
    CUM_REQ("CumReq", "MCP", Column.Type.U32, "Requests so far"),
    MAX_SSL_CONNS(
            "MaxSslConns",
            "MMP",
            Column.Type.U32,
            "TLS connections allowed at once, 0 for any number"),
    CURR_SSL_CONNS("CurrSslConns", "MGP", Column.Type.U32, "TLS connections open now"),
    CUM_SSL_CONNS("CumSslConns", "MCP", Column.Type.U32, "TLS connections so far"),
    MAXPIPES("Maxpipes", "CLP", Column.Type.U32, "Pipes allowed for splicing"),
    PIPES_USED("PipesUsed", "MGP", Column.Type.U32, "Pipes in use"),
    PIPES_FREE("PipesFree", "MGP", Column.Type.U32, "Idle pipes"),
    CONN_RATE("ConnRate", "MRP", Column.Type.U32, "Connections in the last second"),
    CONN_RATE_LIMIT("ConnRateLimit", "CLP", Column.Type.U32, "Connections allowed per second"),
    MAX_CONN_RATE("MaxConnRate", "MMP", Column.Type.U32, "Most connections in one second"),
    SESS_RATE("SessRate", "MRP", Column.Type.U32, "Sessions in the last second"),
    SESS_RATE_LIMIT("SessRateLimit", "CLP", Column.Type.U32, "Sessions allowed per second"),
    MAX_SESS_RATE("MaxSessRate", "MRP", Column.Type.U32, "Most sessions in one second"),
    SSL_RATE("SslRate", "MRP", Column.Type.U32, "TLS connections in the last second"),
    SSL_RATE_LIMIT("SslRateLimit", "CLP", Column.Type.U32, "TLS connections allowed per second"),
    MAX_SSL_RATE("MaxSslRate", "MMP", Column.Type.U32, "Most TLS connections in one second"),
    SSL_FRONTEND_KEY_RATE(
            "SslFrontendKeyRate",
            "MGP",
            Column.Type.U32,
            "Full handshakes with clients in the last second"),
    SSL_FRONTEND_MAX_KEY_RATE(
            "SslFrontendMaxKeyRate",
            "MMP",
            Column.Type.U32,
            "Most full handshakes with clients in one second"),
    SSL_FRONTEND_SESSION_REUSE_PCT(
            "SslFrontendSessionReuse_pct",
            "MGP",
            Column.Type.U32,
            "Percent of handshakes with clients that resumed a session"),
    SSL_BACKEND_KEY_RATE(
            "SslBackendKeyRate",
            "MRP",
            Column.Type.U32,
            "Full handshakes with servers in the last second"),
    SSL_BACKEND_MAX_KEY_RATE(
            "SslBackendMaxKeyRate",
            "MMP",
            Column.Type.U32,
            "Most full handshakes with servers in one second"),
    SSL_CACHE_LOOKUPS("SslCacheLookups", "MCP", Column.Type.U32, "TLS sessions looked up"),
    SSL_CACHE_MISSES("SslCacheMisses", "MCP", Column.Type.U32, "TLS session lookups that missed"),
    COMPRESS_BPS_IN(
            "CompressBpsIn", "MRP", Column.Type.U32, "Bytes before compression in the last second"),
    COMPRESS_BPS_OUT(
            "CompressBpsOut", "MRP", Column.Type.U32, "Bytes after compression in the last second"),
    COMPRESS_BPS_RATE_LIM(
            "CompressBpsRateLim",
            "CLP",
            Column.Type.U32,
            "Bytes that may be compressed per second"),
    TASKS("Tasks", "MGP", Column.Type.U32, "Tasks, running or waiting"),
    RUN_QUEUE("Run_queue", "MGP", Column.Type.U32, "Tasks ready to run"),
    IDLE_PCT("Idle_pct", "MaP", Column.Type.U32, "Percent of the time without work"),
    NODE("node", "COS", Column.Type.STR, "The setting 'node'"),
    DESCRIPTION("description", "COS", Column.Type.STR, "The setting 'description'"),
    STOPPING("Stopping", "MGP", Column.Type.U32, "1 during a graceful stop"),
    JOBS("Jobs", "MGP", Column.Type.U32, "Connections and listeners"),
    UNSTOPPABLE_JOBS(
            "Unstoppable Jobs", "MGP", Column.Type.U32, "Jobs that a stop does not wait for"),
    LISTENERS("Listeners", "MGP", Column.Type.U32, "Listening sockets"),
    ACTIVE_PEERS("ActivePeers", "MGP", Column.Type.U32, "Peers in use"),
    CONNECTED_PEERS("ConnectedPeers", "MGP", Column.Type.U32, "Peers with a connection"),
    DROPPED_LOGS("DroppedLogs", "MGP", Column.Type.U32, "Log lines that were lost"),
    BUSY_POLLING("BusyPolling", "MGP", Column.Type.U32, "1 with busy-polling"),
    FAILED_RESOLUTIONS("FailedResolutions", "MGP", Column.Type.U32, "Name lookups that failed"),
    TOTAL_BYTES_OUT("TotalBytesOut", "MGP", Column.Type.U64, "Bytes sent"),
    TOTAL_SPLICDED_BYTES_OUT(
            "TotalSplicdedBytesOut", "MGP", Column.Type.U64, "Bytes sent by splicing"),
    BYTES_OUT_RATE("BytesOutRate", "MRP", Column.Type.U64, "Bytes sent in the last second"),
    DEBUG_COMMANDS_ISSUED(
            "DebugCommandsIssued", "MGP", Column.Type.U32, "Debug commands that were run"),
    CUM_RECV_LOGS("CumRecvLogs", "MCP", Column.Type.U32, "Lines that log-forward received"),
    BUILD_INFO("Build info", "POS", Column.Type.STR, "Version of this build"),
    MEMMAX_BYTES("Memmax_bytes", "CLP", Column.Type.U32, "Memory limit in bytes"),
    POOL_ALLOC_BYTES("PoolAlloc_bytes", "MGP", Column.Type.U64, "Bytes of memory reserved"),
    POOL_USED_BYTES("PoolUsed_bytes", "MGP", Column.Type.U64, "Bytes of memory in use"),
    START_TIME_SEC("Start_time_sec", "MDP", Column.Type.U32, "Start, in seconds since 1970"),
    TAINTED("Tainted", "SGP", Column.Type.STR, "Flags of unsupported features in use"),
    /** An Aplomb extension. */
    REGEX_LIMIT_HITS(
            "RegexLimitHits", "MCP", Column.Type.U64, "Regex searches aborted at the match limit");

    private final String label;
    private final String tags;
    private final Column.Type type;
    private final String description;

    InfoField(String label, String tags, Column.Type type, String description) {
        this.label = label;
        this.tags = tags;
        this.type = type;
        this.description = description;
    }

    String label() {
        return label;
    }

    String tags() {
        return tags;
    }

    Column.Type type() {
        return type;
    }

    String description() {
        return description;
    }
}
