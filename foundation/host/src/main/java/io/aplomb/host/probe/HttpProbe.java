package io.aplomb.host.probe;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.aplomb.base.Bytes;
import io.aplomb.http.Compliance;
import io.aplomb.http.HeadLimits;
import io.aplomb.http.HeadParser;
import io.aplomb.http.HttpHead;
import io.aplomb.http.Violation;
import io.netty.buffer.Unpooled;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * HTTP/1 client for one request. The caller supplies the exact request text, because servers may
 * match on it, and must ask the server to close the connection. Transfer codings are not decoded.
 *
 * <p>Health pages are often served by small scripts, so malformed header fields are tolerated.
 */
public final class HttpProbe {

    private static final HeadLimits LIMITS = new HeadLimits(65_536, 0, 1024);

    /** Limit that protects memory; pages used for checks are small. */
    private static final int MAX_CONTENT_BYTES = 16 * 1024 * 1024;

    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/\\d\\.\\d (\\d{3})(?=\\s|$)");
    private static final Pattern LENGTH_FIELD =
            Pattern.compile("(?im)^content-length:[ \\t]*(\\d{1,18})[ \\t]*$");

    private static final byte[] LINE_END = {'\r', '\n'};

    private HttpProbe() {}

    /**
     * Response to a probe.
     *
     * @param status 100 to 999, or 0 if the response does not start with a status line
     * @param content the body or the whole response, depending on the method that read it
     */
    public record Response(int status, Bytes content) {}

    /**
     * Sends a request and returns the body, up to Content-Length or the end of the connection.
     *
     * @throws IOException if a read times out, the response is not HTTP, its head is incomplete or
     *     exceeds 64 KiB, its Content-Length is invalid, or its body exceeds 16 MiB
     */
    public static Response fetchBody(Socket socket, String request) throws IOException {
        InputStream in = send(socket, request);
        byte[] bytes = readHead(in);
        Head head = Head.parse(bytes);
        if (head.status() == 0) {
            String firstLine = new String(bytes, ISO_8859_1).lines().findFirst().orElse("");
            throw new IOException("not an HTTP response: " + firstLine);
        }
        if (head.invalidLength()) {
            throw new IOException("invalid Content-Length");
        }
        byte[] body = in.readNBytes((int) Math.min(head.bodyBytes(), MAX_CONTENT_BYTES + 1));
        if (body.length > MAX_CONTENT_BYTES) {
            throw new IOException("response body exceeds 16 MiB");
        }
        return new Response(head.status(), Bytes.of(body));
    }

    /**
     * Sends a request and returns the first 16 MiB that arrive before the end of the connection,
     * including the head, whether or not they are HTTP.
     *
     * @throws IOException if a read fails or times out
     */
    public static Response fetchAll(Socket socket, String request) throws IOException {
        byte[] all = send(socket, request).readNBytes(MAX_CONTENT_BYTES);
        return new Response(Head.parse(all).status(), Bytes.of(all));
    }

    private static InputStream send(Socket socket, String request) throws IOException {
        socket.getOutputStream().write(request.getBytes(UTF_8));
        return new BufferedInputStream(socket.getInputStream());
    }

    /** Reads through the first empty line, so that the body is found even after invalid fields. */
    private static byte[] readHead(InputStream in) throws IOException {
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        int newlines = 0;
        while (newlines < 2) {
            int next = in.read();
            if (next < 0) {
                throw new IOException("connection closed within the response head");
            }
            if (head.size() == LIMITS.maxHeadBytes()) {
                throw new IOException("response head exceeds 65536 bytes");
            }
            head.write(next);
            if (next != '\r') {
                newlines = next == '\n' ? newlines + 1 : 0;
            }
        }
        return head.toByteArray();
    }

    /** Status and framing of a response. An unknown body size is {@link Long#MAX_VALUE}. */
    private record Head(int status, long bodyBytes, boolean invalidLength) {

        static Head parse(byte[] bytes) {
            HeadParser parser = HeadParser.ofResponses(LIMITS, Compliance.RELAXED);
            HttpHead head = new HttpHead(LIMITS);
            // The extra line end completes a status line that the server did not terminate.
            parser.parse(Unpooled.copiedBuffer(bytes, LINE_END), head);
            if (parser.violation() != null
                    && parser.violation() != Violation.CONTENT_LENGTH_INVALID) {
                return scan(new String(bytes, ISO_8859_1));
            }
            return new Head(
                    head.status(),
                    head.contentLength() < 0 ? Long.MAX_VALUE : head.contentLength(),
                    parser.violation() == Violation.CONTENT_LENGTH_INVALID);
        }

        /** Finds the status and the length in a head that the parser rejects. */
        private static Head scan(String head) {
            Matcher status = STATUS_LINE.matcher(head);
            Matcher length = LENGTH_FIELD.matcher(head);
            return new Head(
                    status.lookingAt() ? Integer.parseInt(status.group(1)) : 0,
                    length.find() ? Long.parseLong(length.group(1)) : Long.MAX_VALUE,
                    false);
        }
    }
}
