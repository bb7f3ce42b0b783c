package io.aplomb.balancer.observability.log;

import io.aplomb.balancer.expr.facts.VariableName;
import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.expr.value.ByteStrings;
import io.aplomb.balancer.expr.value.Value;
import io.aplomb.balancer.model.NginxLog;
import io.aplomb.balancer.model.NginxScope;
import io.aplomb.balancer.model.NginxSettings;
import io.aplomb.balancer.routing.stream.NginxFields;
import io.aplomb.balancer.routing.stream.NginxRequest;
import io.aplomb.balancer.routing.stream.NginxServices;
import io.aplomb.balancer.routing.stream.RequestRates;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.Termination;
import io.aplomb.base.Check;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writer of the access and error logs of nginx configurations, in nginx's formats. Thread-safe. */
public final class NginxLogs implements NginxServices {
    private static final DateTimeFormatter ERROR_TIME =
            DateTimeFormatter.ofPattern("yyyy/MM/dd HH:mm:ss", Locale.ENGLISH);
    private static final DateTimeFormatter SYSLOG_TIME =
            DateTimeFormatter.ofPattern("MMM ppd HH:mm:ss", Locale.ENGLISH);
    private static final VariableName MESSAGE =
            Check.present(VariableName.parse(NginxSettings.ERROR), "variable");
    private static final VariableName HOST =
            Check.present(VariableName.parse("txn.host"), "variable");
    private static final HexFormat HEX = HexFormat.of().withUpperCase();
    private static final int TOO_LARGE = 413;

    /** nginx's limit for a line of the error log. */
    private static final int MAX_ERROR_CHARS = 2_048;

    private final LogFiles files;
    private final LogDispatcher syslog;
    private final String hostName;
    private final long pid = ProcessHandle.current().pid();
    private final RequestRates rates = new RequestRates();
    private final AtomicLong connections = new AtomicLong();

    public NginxLogs(LogFiles files, LogDispatcher syslog, String hostName) {
        this.files = files;
        this.syslog = syslog;
        this.hostName = hostName;
    }

    @Override
    public RequestRates rates() {
        return rates;
    }

    @Override
    public long nextConnectionNumber() {
        return connections.incrementAndGet();
    }

    /** Releases the files and zones that a new configuration no longer uses. May block. */
    public void use(NginxSettings settings) {
        files.retain(settings.logFiles());
        rates.retain(
                settings.scopes().stream()
                        .flatMap(scope -> scope.limits().all().stream())
                        .map(NginxScope.RequestLimit::zone)
                        .collect(Collectors.toSet()));
    }

    /** Writes the lines of a finished request or session. */
    public void ended(Stream stream, NginxRequest request) {
        logFailure(stream, request);
        for (NginxLog.Access log : request.scope().logs().access()) {
            String condition = render(log.condition(), NginxLog.Escape.NONE, stream, request);
            if (log.condition().isEmpty() || !(condition.isEmpty() || condition.equals("0"))) {
                String line = render(log.format(), log.escape(), stream, request);
                if (log.target() instanceof NginxLog.Target.Syslog target) {
                    send(target, target.severity(), NginxFields.now(stream), line);
                } else {
                    files.append(log.target(), line, log.bufferBytes(), log.flushMs());
                }
            }
        }
    }

    private void logFailure(Stream stream, NginxRequest request) {
        if (stream.variables().get(MESSAGE) instanceof Value.TextValue(String text)) {
            logError(stream, request, text.charAt(0) - '0', text.substring(2));
        }
        Termination end = stream.termination();
        String user =
                stream.ruleState().challenge() == null ? null : basicUser(stream.requestBuffer());
        if (user != null) {
            logError(stream, request, NginxLog.ERROR, "user \"" + user + "\": password mismatch");
        } else if (request.isLocalResponse() && stream.metrics().status() == TOO_LARGE) {
            long length = stream.requestBuffer().contentLength();
            logError(
                    stream,
                    request,
                    NginxLog.ERROR,
                    "client intended to send too large "
                            + (length < 0 ? "chunked body" : "body: " + length + " bytes"));
        } else if (end.phase() == Termination.Phase.DATA
                && end.cause() == Termination.Cause.SERVER_ABORT) {
            logError(
                    stream,
                    request,
                    NginxLog.ERROR,
                    "upstream prematurely closed connection while reading upstream");
        } else if (end.phase() == Termination.Phase.DATA
                && end.cause() == Termination.Cause.SERVER_TIMEOUT) {
            logError(
                    stream,
                    request,
                    NginxLog.ERROR,
                    "upstream timed out (110: Connection timed out) while reading upstream");
        }
    }

    private static @Nullable String basicUser(HttpHead head) {
        String[] credentials = head.firstValue(FieldName.AUTHORIZATION).split(" +", 2);
        try {
            return credentials.length == 2 && credentials[0].equalsIgnoreCase("basic")
                    ? escaped(
                            ByteStrings.text(Base64.getDecoder().decode(credentials[1]))
                                    .split(":", 2)[0])
                    : null;
        } catch (IllegalArgumentException malformed) {
            return null;
        }
    }

    @Override
    public void logError(Stream stream, NginxRequest request, int level, String message) {
        NginxScope scope = request.scope();
        if (scope.logs().errors().stream().noneMatch(log -> level <= log.level())) {
            return;
        }
        StringBuilder text =
                new StringBuilder("*")
                        .append(request.connectionNumber())
                        .append(' ')
                        .append(message);
        text.append(", client: ")
                .append(NginxFields.value(NginxLog.Field.REMOTE_ADDR, stream, request));
        text.append(", server: ").append(scope.serverName());
        quoted(text, "request", stream.captures().requestLine());
        if (!request.attempts().isEmpty()) {
            String address = request.attempts().getLast().address();
            quoted(
                    text,
                    "upstream",
                    stream.requestHead() == null
                            ? address
                            : "http://" + address + stream.requestBuffer().pathAndQuery());
        }
        if (stream.variables().get(HOST) instanceof Value.TextValue(String host)) {
            quoted(text, "host", host);
        }
        logError(scope.logs().errors(), level, NginxFields.now(stream), text.toString());
    }

    /** Writes a message to the error logs that accept its severity. */
    public void logError(List<NginxLog.Errors> logs, int level, ZonedDateTime now, String message) {
        String text =
                message.substring(0, Math.min(message.length(), MAX_ERROR_CHARS))
                        .replaceAll("\\p{Cntrl}+", " ");
        String line =
                "%s [%s] %d#%d: %s"
                        .formatted(
                                ERROR_TIME.format(now), NginxLog.LEVELS.get(level), pid, pid, text);
        for (NginxLog.Errors log : logs) {
            if (level <= log.level() && log.target() instanceof NginxLog.Target.Syslog target) {
                send(target, level, now, line);
            } else if (level <= log.level()) {
                files.append(log.target(), line, 0, 0);
            }
        }
    }

    private static void quoted(StringBuilder text, String name, @Nullable String value) {
        if (value != null) {
            text.append(", ").append(name).append(": \"").append(escaped(value)).append('"');
        }
    }

    /** Sends a line with the header of RFC 3164. */
    private void send(NginxLog.Target.Syslog target, int level, ZonedDateTime now, String line) {
        String header =
                "<"
                        + (target.server().facility() * 8 + level)
                        + ">"
                        + SYSLOG_TIME.format(now)
                        + " "
                        + (target.sendsHostName() ? hostName + " " : "");
        syslog.log(List.of(target.server()), level, 0, header + target.tag() + ": " + line);
    }

    private static String render(
            List<NginxLog.Part> parts,
            NginxLog.Escape escape,
            Stream stream,
            NginxRequest request) {
        StringBuilder out = new StringBuilder();
        for (NginxLog.Part part : parts) {
            switch (part) {
                case NginxLog.Part.Text(String text) -> out.append(text);
                case NginxLog.Field field ->
                        append(out, NginxFields.value(field, stream, request), escape);
                case NginxLog.Part.Sample(LogFormat format, boolean emptyIsAbsent) -> {
                    String value = format.render(stream);
                    append(out, emptyIsAbsent && value.isEmpty() ? null : value, escape);
                }
            }
        }
        return out.toString();
    }

    private static String escaped(String value) {
        StringBuilder out = new StringBuilder();
        append(out, value, NginxLog.Escape.DEFAULT);
        return out.toString();
    }

    private static void append(StringBuilder out, @Nullable String value, NginxLog.Escape escape) {
        if (value == null) {
            out.append(escape == NginxLog.Escape.DEFAULT ? "-" : "");
            return;
        }
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            boolean special = c < ' ' || c == '"' || c == '\\';
            if (escape == NginxLog.Escape.DEFAULT && (special || c > '~')) {
                out.append("\\x").append(HEX.toHexDigits((byte) c));
            } else if (escape == NginxLog.Escape.JSON && special) {
                int shortForm = "\"\\\n\r\t\b\f".indexOf(c);
                out.append('\\')
                        .append(
                                shortForm < 0
                                        ? "u00" + HEX.toHexDigits((byte) c)
                                        : "\"\\nrtbf".substring(shortForm, shortForm + 1));
            } else {
                out.append(c);
            }
        }
    }
}
