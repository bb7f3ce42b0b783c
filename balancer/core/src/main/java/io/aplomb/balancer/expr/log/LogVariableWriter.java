package io.aplomb.balancer.expr.log;

import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.expr.facts.Captures;
import io.aplomb.balancer.expr.facts.ConnectionFacts;
import io.aplomb.balancer.expr.facts.ListenerFacts;
import io.aplomb.balancer.expr.facts.LogFacts;
import io.aplomb.balancer.expr.facts.ProxyFacts;
import io.aplomb.balancer.expr.facts.ServerFacts;
import io.aplomb.balancer.expr.facts.TlsFacts;
import io.aplomb.base.net.IpAddress;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Writer for the variables of a log format. */
record LogVariableWriter(SampleContext context, LogFlags flags, StringBuilder out) {

    private static final String BAD_REQUEST = "<BADREQ>";

    void write(LogVariable variable) {
        LogFacts log = context.logFacts();
        if (log == null) {
            writeHealthCheck(variable);
        }
        if (!writeConnection(variable) && log != null && !writeName(variable, log)) {
            boolean _ =
                    writeTime(variable, log)
                            || writeDate(variable, log)
                            || writeCount(variable, log);
        }
    }

    /** Writes the backend or server name in a health check, which has no other log data. */
    private void writeHealthCheck(LogVariable variable) {
        ProxyFacts backend = context.backend();
        ServerFacts server = context.server();
        if (variable == LogVariable.BACKEND_NAME && backend != null) {
            text(backend.name());
        } else if (variable == LogVariable.SERVER_NAME && server != null) {
            text(server.name());
        }
    }

    /**
     * Writes a variable that does not need the stream's log data. Returns false for any other
     * variable.
     */
    private boolean writeConnection(LogVariable variable) {
        ConnectionFacts client = context.clientConnection();
        ConnectionFacts server = context.serverConnection();
        switch (variable) {
            case CLIENT_IP -> address(client.source(), true);
            case CLIENT_PORT -> port(client.source(), client.sourcePort(), true);
            case FRONTEND_IP -> address(client.destination(), true);
            case FRONTEND_PORT -> port(client.destination(), client.destinationPort(), true);
            case BACKEND_SOURCE_IP -> address(server == null ? null : server.source(), false);
            case BACKEND_SOURCE_PORT ->
                    port(
                            server == null ? null : server.source(),
                            server == null ? 0 : server.sourcePort(),
                            false);
            case SERVER_IP -> address(serverAddress(), false);
            case SERVER_PORT -> port(serverAddress(), serverPort(), false);
            case FRONTEND_NAME -> text(context.frontend().name());
            case FRONTEND_NAME_TRANSPORT ->
                    text(context.frontend().name() + (overTls(context) ? "~" : ""));
            case HOST_NAME -> text(context.process().hostName());
            case PID -> number(context.process().pid());
            case UNIQUE_ID -> text(context.uniqueId());
            case TLS_CIPHER -> text(tls(TlsFacts::cipher));
            case TLS_VERSION -> text(tls(TlsFacts::protocol));
            case REQUEST_LINE -> uri(context.captures().requestLine());
            case HTTP_METHOD -> uri(RequestText.of(context).method());
            case HTTP_URI -> uri(RequestText.of(context).uri());
            case HTTP_URI_WITHOUT_QUERY -> uri(RequestText.of(context).uriWithoutQuery());
            case HTTP_PATH -> uri(RequestText.of(context).path());
            case HTTP_QUERY -> query(RequestText.of(context).query());
            case HTTP_VERSION -> uri(RequestText.of(context).version());
            default -> {
                return writeCaptures(variable);
            }
        }
        return true;
    }

    /**
     * Returns whether the client uses TLS. Also checks the listener, because a connection may end
     * before its handshake.
     */
    private static boolean overTls(SampleContext context) {
        ListenerFacts listener = context.listener();
        return context.clientConnection().tls() != null || (listener != null && listener.overTls());
    }

    private boolean writeCaptures(LogVariable variable) {
        Captures captures = context.captures();
        // Without a valid request there are no captures, and not even the braces are printed.
        boolean read = captures.requestLine() != null || context.requestPayload() != null;
        int requestSlots = read ? captures.requestSlots() : 0;
        int responseSlots = read ? captures.responseSlots() : 0;
        switch (variable) {
            case REQUEST_HEADERS -> group(requestSlots, captures::request);
            case RESPONSE_HEADERS -> group(responseSlots, captures::response);
            case REQUEST_HEADER_LIST -> list(requestSlots, captures::request);
            case RESPONSE_HEADER_LIST -> list(responseSlots, captures::response);
            case OPTIONS -> {}
            default -> {
                return false;
            }
        }
        return true;
    }

    private boolean writeName(LogVariable variable, LogFacts log) {
        switch (variable) {
            case BACKEND_NAME -> {
                String backend = log.backendName();
                text(backend == null ? context.frontend().name() : backend);
            }
            case SERVER_NAME -> text(log.serverName());
            case REQUEST_COOKIE -> text(log.requestCookie());
            case RESPONSE_COOKIE -> text(log.responseCookie());
            case TERMINATION_STATE -> out.append(log.terminationState(), 0, 2);
            case TERMINATION_STATE_COOKIE -> out.append(log.terminationState());
            default -> {
                return false;
            }
        }
        return true;
    }

    private boolean writeTime(LogVariable variable, LogFacts log) {
        switch (variable) {
            case HANDSHAKE_TIME -> out.append(log.handshakeMs());
            case IDLE_TIME -> out.append(log.idleMs());
            case REQUEST_TIME -> out.append(log.requestMs());
            case QUERY_TIME -> out.append(log.queryMs());
            case QUEUE_TIME -> out.append(log.queueMs());
            case CONNECT_TIME -> out.append(log.connectMs());
            case RESPONSE_TIME -> out.append(log.responseMs());
            case DATA_TIME -> out.append(log.dataMs());
            case ACTIVE_TIME -> early(log).append(log.activeMs());
            case TOTAL_TIME -> early(log).append(log.totalMs());
            case USER_TIME -> early(log).append(log.userMs());
            case BYTES_TO_CLIENT -> early(log).append(log.bytesToClient());
            case BYTES_FROM_CLIENT -> out.append(log.bytesFromClient());
            default -> {
                return false;
            }
        }
        return true;
    }

    private boolean writeDate(LogVariable variable, LogFacts log) {
        long accept = log.acceptDateUs();
        long request = log.requestDateUs();
        switch (variable) {
            case ACCEPT_DATE -> LogDate.appendMilliseconds(accept, context.timeZone(), out);
            case ACCEPT_DATE_GMT -> LogDate.appendUtc(accept, out);
            case ACCEPT_DATE_LOCAL -> LogDate.appendLocal(accept, context.timeZone(), out);
            case REQUEST_DATE -> LogDate.appendMilliseconds(request, context.timeZone(), out);
            case REQUEST_DATE_GMT -> LogDate.appendUtc(request, out);
            case REQUEST_DATE_LOCAL -> LogDate.appendLocal(request, context.timeZone(), out);
            case TIMESTAMP -> number(Math.floorDiv(accept, 1_000_000));
            case MILLISECONDS -> LogDate.pad(out, LogDate.milliseconds(accept), 3);
            default -> {
                return false;
            }
        }
        return true;
    }

    private boolean writeCount(LogVariable variable, LogFacts log) {
        switch (variable) {
            case STATUS -> out.append(log.status());
            case PROCESS_CONNECTIONS -> out.append(log.processConnections());
            case FRONTEND_CONNECTIONS -> out.append(log.frontendConnections());
            case BACKEND_CONNECTIONS -> out.append(log.backendConnections());
            case SERVER_CONNECTIONS -> out.append(log.serverConnections());
            case RETRIES -> out.append(log.redispatched() ? "+" : "").append(log.retries());
            case SERVER_QUEUE -> out.append(log.serverQueue());
            case BACKEND_QUEUE -> out.append(log.backendQueue());
            case LOG_COUNTER -> number(log.frontendLogCounter());
            case REQUEST_COUNTER -> number(log.requestCounter());
            default -> {
                return false;
            }
        }
        return true;
    }

    /** Appends the plus sign that marks a value as not final ({@code option logasap}). */
    private StringBuilder early(LogFacts log) {
        return log.early() ? out.append('+') : out;
    }

    private void text(@Nullable String text) {
        if (text != null && !text.isEmpty()) {
            LogText.append(text, LogText.Encoding.RAW, flags, out);
        } else if (flags.quote()) {
            out.append("\"\"");
        } else if (flags.mandatory()) {
            out.append('-');
        }
    }

    private void uri(@Nullable String text) {
        LogText.append(text == null ? BAD_REQUEST : text, LogText.Encoding.URI, flags, out);
    }

    private void query(@Nullable String text) {
        if (text == null || !text.isEmpty()) {
            uri(text);
        } else {
            out.append(flags.quote() ? "\"\"" : "");
        }
    }

    private void number(long number) {
        if (flags.hexadecimal()) {
            out.append("%04X".formatted(number));
        } else {
            out.append(number);
        }
    }

    private void address(@Nullable IpAddress address, boolean clientSide) {
        if (address == null) {
            text(clientSide || context.serverConnection() != null ? "unix" : null);
        } else if (flags.hexadecimal()) {
            out.append(address.toHex().toUpperCase(Locale.ROOT));
        } else {
            text(address.toString());
        }
    }

    /** Writes a port. For a client on a unix socket, writes the listener's ID instead. */
    private void port(@Nullable IpAddress address, int port, boolean clientSide) {
        ListenerFacts listener = context.listener();
        if (address != null) {
            number(port);
        } else if (clientSide && listener != null) {
            number(listener.id());
        } else if (context.serverConnection() != null) {
            number(0);
        } else {
            text(null);
        }
    }

    private void group(int slots, IntFunction<@Nullable String> read) {
        if (slots == 0) {
            return;
        }
        StringBuilder inside = new StringBuilder();
        for (int i = 0; i < slots; i++) {
            String value = read.apply(i);
            inside.append(i == 0 ? "" : "|");
            if (value != null) {
                LogText.appendBare(value, LogText.Encoding.HEADER, flags, inside);
            }
        }
        out.append(flags.quote() ? "\"{" : "{").append(inside);
        out.append(flags.quote() ? "}\"" : "}");
    }

    private void list(int slots, IntFunction<@Nullable String> read) {
        for (int i = 0; i < slots; i++) {
            String value = read.apply(i);
            out.append(i == 0 ? "" : " ");
            if (value != null) {
                LogText.append(value, LogText.Encoding.HEADER, flags, out);
            } else {
                out.append(flags.quote() ? "\"\"" : "-");
            }
        }
    }

    private @Nullable String tls(Function<TlsFacts, String> fact) {
        TlsFacts tls = context.clientConnection().tls();
        return tls == null ? null : fact.apply(tls);
    }

    private @Nullable IpAddress serverAddress() {
        ConnectionFacts connection = context.serverConnection();
        if (connection != null) {
            return connection.destination();
        }
        ServerFacts server = contactedServer();
        return server == null ? null : server.address();
    }

    private int serverPort() {
        ConnectionFacts connection = context.serverConnection();
        if (connection != null) {
            return connection.destinationPort();
        }
        ServerFacts server = contactedServer();
        return server == null ? 0 : server.port();
    }

    /**
     * Returns the selected server, or null if the stream never left the queue or was served
     * locally.
     */
    private @Nullable ServerFacts contactedServer() {
        LogFacts log = context.logFacts();
        return log != null && (log.queueMs() < 0 || log.terminationState().startsWith("L"))
                ? null
                : context.server();
    }
}
