package io.aplomb.balancer.observability.stats;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The statistics columns in HAProxy's order (management guide 9.1): first the core columns, then
 * from {@link #SSL_SESS} the module columns. Those from {@link #HOLD_CUR} are Aplomb extensions,
 * which appear only if the configuration uses the feature.
 */
public enum Column {
    PXNAME("KNS", Type.STR, "Name of the section"),
    SVNAME("KNS", Type.STR, "Name of the server or listener, or FRONTEND or BACKEND"),
    QCUR("MGP", Type.U32, "Requests in the queue now"),
    QMAX("MMP", Type.U32, "Longest queue so far"),
    SCUR("MGP", Type.U32, "Sessions open now"),
    SMAX("MMP", Type.U32, "Most sessions open at once"),
    SLIM("CLP", Type.U32, "Sessions allowed at once; fullconn for a backend"),
    STOT("MCP", Type.U64, "Sessions so far"),
    BIN("MCP", Type.U64, "Bytes of requests"),
    BOUT("MCP", Type.U64, "Bytes of responses"),
    DREQ("MCP", Type.U64, "Requests that rules refused"),
    DRESP("MCP", Type.U64, "Responses that rules refused"),
    EREQ("MCP", Type.U64, "Requests that were malformed or incomplete"),
    ECON("MCP", Type.U64, "Failures to connect to a server"),
    ERESP("MCP", Type.U64, "Responses that were malformed or incomplete"),
    WRETR("MCP", Type.U64, "Attempts that were repeated"),
    WREDIS("MCP", Type.U64, "Attempts that moved to another server"),
    STATUS("SGP", Type.STR, "Operating state"),
    WEIGHT("MaP", Type.U32, "Weight in effect; summed for a backend"),
    ACT("SGP", Type.U32, "Usable servers that are not backups"),
    BCK("SGP", Type.U32, "Usable backup servers"),
    CHKFAIL("MCP", Type.U64, "Checks that failed while the server was up"),
    CHKDOWN("MCP", Type.U64, "Changes from up to down"),
    LASTCHG("MAP", Type.U32, "Seconds since the state changed"),
    DOWNTIME("MCP", Type.U32, "Seconds spent down"),
    QLIMIT("CGS", Type.U32, "Longest queue allowed"),
    PID("KGP", Type.U32, "Number of the process, always 1"),
    IID("KGS", Type.U32, "Id of the section"),
    SID("KGS", Type.U32, "Id of the server or listener"),
    THROTTLE("MaP", Type.U32, "Percent of its weight that a server has in slow start"),
    LBTOT("MCP", Type.U64, "Choices made by the balancing algorithm"),
    TRACKED("CNS", Type.STR, "Server whose state this one follows"),
    TYPE("CGS", Type.U32, "0 frontend, 1 backend, 2 server, 3 listener"),
    RATE("MRP", Type.U32, "Sessions in the last second"),
    RATE_LIM("CLP", Type.U32, "Sessions allowed per second"),
    RATE_MAX("MMP", Type.U32, "Most sessions in one second"),
    CHECK_STATUS("MOP", Type.STR, "Result of the last health check"),
    CHECK_CODE("MOP", Type.U32, "Status code of the last health check"),
    CHECK_DURATION("MDP", Type.U64, "Milliseconds that the last health check took"),
    HRSP_1XX("MCP", Type.U64, "Responses with a status of 1xx"),
    HRSP_2XX("MCP", Type.U64, "Responses with a status of 2xx"),
    HRSP_3XX("MCP", Type.U64, "Responses with a status of 3xx"),
    HRSP_4XX("MCP", Type.U64, "Responses with a status of 4xx"),
    HRSP_5XX("MCP", Type.U64, "Responses with a status of 5xx"),
    HRSP_OTHER("MCP", Type.U64, "Responses with any other status"),
    HANAFAIL("MCP", Type.U64, "Failures found by observing traffic"),
    REQ_RATE("MRP", Type.U32, "HTTP requests in the last second"),
    REQ_RATE_MAX("MMP", Type.U32, "Most HTTP requests in one second"),
    REQ_TOT("MCP", Type.U64, "HTTP requests so far"),
    CLI_ABRT("MCP", Type.U64, "Transfers aborted by the client"),
    SRV_ABRT("MCP", Type.U64, "Transfers aborted by the server"),
    COMP_IN("MCP", Type.U64, "Bytes before compression"),
    COMP_OUT("MCP", Type.U64, "Bytes after compression"),
    COMP_BYP("MCP", Type.U64, "Bytes left uncompressed because of a limit"),
    COMP_RSP("MCP", Type.U64, "Compressed responses"),
    LASTSESS("MAP", Type.S32, "Seconds since the last session"),
    LAST_CHK("MOP", Type.STR, "Details of the last health check"),
    LAST_AGT("MOP", Type.STR, "Details of the last agent check"),
    QTIME("MaP", Type.U32, "Milliseconds in the queue, recent average"),
    CTIME("MaP", Type.U32, "Milliseconds to connect, recent average"),
    RTIME("MaP", Type.U32, "Milliseconds until the response, recent average"),
    TTIME("MaP", Type.U32, "Milliseconds for a whole request, recent average"),
    AGENT_STATUS("MOP", Type.STR, "Result of the last agent check"),
    AGENT_CODE("MOP", Type.U32, "Status code of the last agent check"),
    AGENT_DURATION("MDP", Type.U64, "Milliseconds that the last agent check took"),
    CHECK_DESC("MOP", Type.STR, "Description of the last health check result"),
    AGENT_DESC("MOP", Type.STR, "Description of the last agent check result"),
    CHECK_RISE("CGS", Type.U32, "Good health checks that bring a server up"),
    CHECK_FALL("CGS", Type.U32, "Bad health checks that take a server down"),
    CHECK_HEALTH("CGS", Type.U32, "Score of the recent health checks"),
    AGENT_RISE("CGS", Type.U32, "Good agent checks that bring a server up"),
    AGENT_FALL("CGS", Type.U32, "Bad agent checks that take a server down"),
    AGENT_HEALTH("CGS", Type.U32, "Score of the recent agent checks"),
    ADDR("CGS", Type.STR, "Address and port"),
    COOKIE("CNS", Type.STR, "Cookie name of a backend, cookie value of a server"),
    MODE("CGS", Type.STR, "Mode of the section"),
    ALGO("CGS", Type.STR, "Balancing algorithm"),
    CONN_RATE("MRP", Type.U32, "Connections in the last second"),
    CONN_RATE_MAX("MMP", Type.U32, "Most connections in one second"),
    CONN_TOT("MCP", Type.U64, "Connections so far"),
    INTERCEPTED("MCP", Type.U64, "Requests that the frontend answered itself"),
    DCON("MCP", Type.U64, "Refusals by tcp-request connection"),
    DSES("MCP", Type.U64, "Refusals by tcp-request session"),
    WREW("MCP", Type.U64, "Rewrites that failed"),
    CONNECT("MCP", Type.U64, "Attempts to connect to a server"),
    REUSE("MCP", Type.U64, "Times a server connection was used again"),
    CACHE_LOOKUPS("MCP", Type.U64, "Requests looked up in a cache"),
    CACHE_HITS("MCP", Type.U64, "Requests answered from a cache"),
    SRV_ICUR("MGP", Type.U32, "Idle server connections"),
    SRC_ILIM("CLP", Type.U32, "Idle server connections allowed"),
    QTIME_MAX("MMP", Type.U32, "Milliseconds in the queue, at most"),
    CTIME_MAX("MMP", Type.U32, "Milliseconds to connect, at most"),
    RTIME_MAX("MMP", Type.U32, "Milliseconds until the response, at most"),
    TTIME_MAX("MMP", Type.U32, "Milliseconds for a whole request, at most"),
    EINT("MCP", Type.U64, "Internal failures"),
    IDLE_CONN_CUR("MGP", Type.U32, "Idle connections not yet proven reusable"),
    SAFE_CONN_CUR("MGP", Type.U32, "Idle connections proven reusable"),
    USED_CONN_CUR("MGP", Type.U32, "Server connections in use"),
    NEED_CONN_EST("MGP", Type.U32, "Server connections likely to be needed"),
    UWEIGHT("MaP", Type.U32, "Weight as set; summed for a backend"),
    AGG_SERVER_STATUS("MGP", Type.U32, "Servers by state"),
    AGG_SERVER_CHECK_STATUS("MGP", Type.U32, "Former name of agg_server_status"),
    AGG_CHECK_STATUS("MGP", Type.U32, "Servers by check result"),
    SSL_SESS("MCP", Type.U64, "New TLS sessions"),
    SSL_REUSED_SESS("MCP", Type.U64, "Resumed TLS sessions"),
    SSL_FAILED_HANDSHAKE("MCP", Type.U64, "TLS handshakes that failed"),
    H2_HEADERS_RCVD("MCP", Type.U64, "HEADERS frames read"),
    H2_DATA_RCVD("MCP", Type.U64, "DATA frames read"),
    H2_SETTINGS_RCVD("MCP", Type.U64, "SETTINGS frames read"),
    H2_RST_STREAM_RCVD("MCP", Type.U64, "RST_STREAM frames read"),
    H2_GOAWAY_RCVD("MCP", Type.U64, "GOAWAY frames read"),
    H2_DETECTED_CONN_PROTOCOL_ERRORS("MCP", Type.U64, "HTTP/2 connection errors"),
    H2_DETECTED_STRM_PROTOCOL_ERRORS("MCP", Type.U64, "HTTP/2 stream errors"),
    H2_RST_STREAM_RESP("MCP", Type.U64, "RST_STREAM frames written"),
    H2_GOAWAY_RESP("MCP", Type.U64, "GOAWAY frames written"),
    H2_OPEN_CONNECTIONS("MGP", Type.U64, "HTTP/2 connections open now"),
    H2_BACKEND_OPEN_STREAMS("MGP", Type.U64, "HTTP/2 streams open now"),
    H2_TOTAL_CONNECTIONS("MCP", Type.U64, "HTTP/2 connections so far"),
    H2_BACKEND_TOTAL_STREAMS("MCP", Type.U64, "HTTP/2 streams so far"),
    H1_OPEN_CONNECTIONS("MGP", Type.U64, "HTTP/1 connections open now"),
    H1_OPEN_STREAMS("MGP", Type.U64, "HTTP/1 streams open now"),
    H1_TOTAL_CONNECTIONS("MCP", Type.U64, "HTTP/1 connections so far"),
    H1_TOTAL_STREAMS("MCP", Type.U64, "HTTP/1 streams so far"),
    H1_BYTES_IN("MCP", Type.U64, "HTTP/1 bytes read"),
    H1_BYTES_OUT("MCP", Type.U64, "HTTP/1 bytes written"),
    H1_SPLICED_BYTES_IN("MCP", Type.U64, "HTTP/1 bytes read by splicing"),
    H1_SPLICED_BYTES_OUT("MCP", Type.U64, "HTTP/1 bytes written by splicing"),
    HOLD_CUR("MGP", Type.U32, "Number of requests that wait for a server to come up (option hold)"),
    HOLD_TOT("MCP", Type.U64, "Total number of requests that waited for a server to come up"),
    HOLD_FAIL(
            "MCP",
            Type.U64,
            "Total number of requests that got no server after waiting or"
                    + " exceeded the hold limits"),
    EJECT_CUR("MGP", Type.U32, "Number of servers that are ejected as outliers"),
    EJECT_TOT("MCP", Type.U64, "Total number of ejections of outliers"),
    CIRCUIT_OPEN("MGP", Type.U32, "Whether the circuit breaker is open or half open"),
    CIRCUIT_TRIPS("MCP", Type.U64, "Total number of times the circuit breaker opened"),
    CIRCUIT_DENIED("MCP", Type.U64, "Total number of requests refused by the circuit breaker"),
    RETRY_DENIED("MCP", Type.U64, "Total number of retries refused by the retry budget"),
    MIRROR_TOT("MCP", Type.U64, "Total number of requests to be mirrored to this backend"),
    MIRROR_DROP("MCP", Type.U64, "Total number of requests to be mirrored that were not copied"),
    LB_TIME("MGP", Type.U32, "Response time used by balance least-time"),
    LB_LOAD("MGP", Type.U32, "Load used by balance load-header");

    /** The value type shown in the typed output. */
    public enum Type {
        U32,
        U64,
        S32,
        STR;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static final List<Column> CORE =
            Stream.of(values()).filter(each -> each.compareTo(SSL_SESS) < 0).toList();
    static final List<Column> OF_MODULES =
            Stream.of(values())
                    .filter(each -> each.compareTo(SSL_SESS) >= 0 && !each.isExtension())
                    .toList();
    static final List<Column> EXTENSIONS = Stream.of(values()).filter(Column::isExtension).toList();

    private final String tags;
    private final Type type;
    private final String label;
    private final String description;

    Column(String tags, Type type, String description) {
        this.tags = tags;
        this.type = type;
        this.description = description;
        this.label = name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether the column is an Aplomb extension. */
    boolean isExtension() {
        return compareTo(HOLD_CUR) >= 0;
    }

    /** Returns the name used in the header line. */
    public String label() {
        return label;
    }

    String description() {
        return description;
    }

    Type type() {
        return type;
    }

    /** Returns origin, nature and scope as one letter each (management guide 9.2). */
    String tags(RowKind kind) {
        return kind == RowKind.BACKEND && isGaugeOfBackends() ? "MGP" : tags;
    }

    /** Returns the field number used in the typed output. */
    int position() {
        return ordinal();
    }

    private boolean isGaugeOfBackends() {
        return this == ACT || this == BCK || this == RATE || this == RATE_MAX;
    }
}
