package io.aplomb.balancer.routing.stream;

import io.aplomb.balancer.model.NginxLog;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.http.HttpHead;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The values of the nginx variables that describe a request's progress and result. */
public final class NginxFields {
    private static final DateTimeFormatter LOCAL =
            DateTimeFormatter.ofPattern("dd/MMM/yyyy:HH:mm:ss Z", Locale.ENGLISH);
    private static final DateTimeFormatter ISO =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ssxxx", Locale.ENGLISH);

    /** nginx's status for a client that closed its connection before the response. */
    private static final int CLIENT_CLOSED = 499;

    /** nginx's status for closing the connection without a response. */
    private static final int NO_RESPONSE = 444;

    private NginxFields() {}

    /** Returns the current value of a variable, or null if it has none. */
    public static @Nullable String value(
            NginxLog.Field field, Stream stream, NginxRequest request) {
        StreamMetrics metrics = stream.metrics();
        boolean http = stream.frontendConfig().mode() == Proxy.Mode.HTTP;
        boolean responded = metrics.serverStatus() > 0 || !http;
        return switch (field) {
            case REMOTE_ADDR ->
                    stream.client().source() == null ? "unix:" : stream.client().sourceText();
            case REMOTE_PORT -> Integer.toString(stream.client().sourcePort());
            case TIME_LOCAL -> LOCAL.format(now(stream));
            case TIME_ISO8601 -> ISO.format(now(stream));
            case MSEC -> seconds(stream.wallClockUs() / 1_000);
            case REQUEST -> stream.captures().requestLine();
            case STATUS -> Integer.toString(http ? status(stream) : sessionStatus(stream));
            case BODY_BYTES_SENT -> Long.toString(metrics.bodyBytesToClient());
            case BYTES_SENT -> Long.toString(metrics.bytesToClient());
            case BYTES_RECEIVED, REQUEST_LENGTH -> Long.toString(metrics.bytesFromClient());
            case REQUEST_TIME -> seconds(metrics.activeMs());
            case SESSION_TIME -> seconds(metrics.totalMs());
            case REQUEST_COMPLETION ->
                    stream.termination().phase() == Termination.Phase.DATA
                                    || metrics.bytesToClient() == 0
                            ? ""
                            : "OK";
            case CONNECTION -> Long.toString(request.connectionNumber());
            case CONNECTION_REQUESTS -> Integer.toString(request.requestNumber());
            case PIPE -> ".";
            case PROTOCOL -> "TCP";
            case GZIP_RATIO -> gzipRatio(request.uncompressedBytes(), metrics.bodyBytesToClient());
            case LIMIT_REQ_STATUS -> request.limitStatus().isEmpty() ? null : request.limitStatus();
            case PROXY_HOST ->
                    request.attempts().isEmpty() ? null : request.attempts().getLast().group();
            case UPSTREAM_ADDR -> each(request, UpstreamAttempt::address);
            case UPSTREAM_STATUS ->
                    each(request, it -> it.status() == 0 ? "-" : Integer.toString(it.status()));
            case UPSTREAM_CONNECT_TIME -> each(request, it -> seconds(it.connectMs()));
            case UPSTREAM_HEADER_TIME -> each(request, it -> seconds(it.headMs()));
            case UPSTREAM_RESPONSE_TIME -> each(request, it -> seconds(it.totalMs()));
            case UPSTREAM_RESPONSE_LENGTH ->
                    ofLast(request, responded ? metrics.serverBodyBytes() : 0);
            case UPSTREAM_BYTES_SENT -> ofLast(request, responded ? metrics.bytesFromClient() : 0);
            case UPSTREAM_BYTES_RECEIVED ->
                    ofLast(request, responded ? metrics.bytesToClient() : 0);
        };
    }

    /** Returns the local time. */
    public static ZonedDateTime now(Stream stream) {
        return Instant.ofEpochMilli(stream.wallClockUs() / 1_000).atZone(stream.timeZone());
    }

    /** Formats thousandths with three decimals, or a negative number as a dash. */
    public static String seconds(long ms) {
        return ms < 0 ? "-" : ms / 1_000 + "." + Long.toString(1_000 + ms % 1_000).substring(1);
    }

    private static int status(Stream stream) {
        HttpHead response = stream.responseHead();
        if (response != null) {
            return response.status();
        }
        if (stream.termination().cause() == Termination.Cause.CLIENT_ABORT
                && stream.requestHead() != null) {
            return CLIENT_CLOSED;
        }
        return stream.metrics().status() > 0 ? stream.metrics().status() : NO_RESPONSE;
    }

    private static int sessionStatus(Stream stream) {
        return switch (stream.termination().phase()) {
            case CONNECT, QUEUE -> 502;
            case REQUEST -> stream.termination().cause() == Termination.Cause.PROXY ? 403 : 200;
            default -> 200;
        };
    }

    private static @Nullable String gzipRatio(long inputBytes, long outputBytes) {
        return inputBytes == 0 || outputBytes == 0
                ? null
                : String.format(Locale.ROOT, "%.2f", (double) inputBytes / outputBytes);
    }

    private static @Nullable String ofLast(NginxRequest request, long bytes) {
        return each(
                request,
                it -> it.equals(request.attempts().getLast()) ? Long.toString(bytes) : "0");
    }

    private static @Nullable String each(
            NginxRequest request, Function<UpstreamAttempt, String> value) {
        return request.attempts().isEmpty()
                ? null
                : request.attempts().stream().map(value).collect(Collectors.joining(", "));
    }
}
