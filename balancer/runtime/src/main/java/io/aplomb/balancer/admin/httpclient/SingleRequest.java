package io.aplomb.balancer.admin.httpclient;

import io.aplomb.balancer.expr.value.ByteStrings;
import io.aplomb.balancer.model.HttpClientSettings;
import io.aplomb.http.BodyKind;
import io.aplomb.http.BodyReader;
import io.aplomb.http.Compliance;
import io.aplomb.http.Dialect;
import io.aplomb.http.Framing;
import io.aplomb.http.HeadLimits;
import io.aplomb.http.HeadParser;
import io.aplomb.http.HttpHead;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * Implementation of the {@code httpclient} command, which sends one blocking HTTP/1.1 request on a
 * new connection.
 */
public final class SingleRequest {
    private static final HeadLimits LIMITS = HeadLimits.DEFAULT.withDialect(Dialect.HAPROXY);
    private static final String START_ERROR = "Can't start the HTTP client";
    private static final int TIMEOUT_MS = 30_000;

    /** Limits the response size, since it is held entirely in memory. */
    private static final int MAX_RESPONSE_BYTES = 4 << 20;

    private static final int READ_BYTES = 16_384;
    private static final int FIRST_FINAL_STATUS = 200;

    private final HttpHead request = new HttpHead(LIMITS);
    private final HttpHead response = new HttpHead(LIMITS);
    private final ByteBuf in = Unpooled.wrappedBuffer(new byte[MAX_RESPONSE_BYTES]).clear();
    private final StringBuilder text = new StringBuilder();
    private final long startNs = System.nanoTime();

    private SingleRequest() {}

    /**
     * Returns the response with its decoded body. On failure, returns the part received and an
     * error message.
     *
     * @param arguments the method and the URI
     */
    public static String run(
            HttpClientSettings settings, List<String> arguments, @Nullable String body) {
        if (arguments.size() < 2) {
            return START_ERROR + ": not enough parameters.\n";
        }
        SingleRequest exchange = new SingleRequest();
        try {
            URI uri = URI.create(arguments.get(1));
            if (uri.getHost() == null || !arguments.get(1).matches("https?://.*")) {
                return START_ERROR + ".\n";
            }
            exchange.perform(
                    new Connector(settings), uri, exchange.encode(arguments.getFirst(), uri, body));
        } catch (IllegalArgumentException malformed) {
            return START_ERROR + ".\n";
        } catch (IOException | GeneralSecurityException failure) {
            exchange.text
                    .append(exchange.text.isEmpty() ? "" : "\n")
                    .append("The request failed: " + failure.getMessage() + "\n");
        }
        return ByteStrings.decodeUtf8(exchange.text.toString());
    }

    private byte[] encode(String method, URI uri, @Nullable String body) {
        byte[] content = body == null ? new byte[0] : body.getBytes(StandardCharsets.UTF_8);
        String path = uri.getRawPath().isEmpty() ? "/" : uri.getRawPath();
        request.startRequest(
                method, uri.getRawQuery() == null ? path : path + "?" + uri.getRawQuery(), 1);
        request.add("host", uri.getHost() + (uri.getPort() < 0 ? "" : ":" + uri.getPort()));
        request.add("accept", "*/*");
        request.add("user-agent", "HAProxy");
        if (body != null) {
            request.add("content-length", Integer.toString(content.length));
        }
        ByteBuf out = Unpooled.buffer(request.encodedBytes() + content.length);
        request.encodeTo(out);
        return ByteBufUtil.getBytes(out.writeBytes(content));
    }

    private void perform(Connector connector, URI uri, byte[] bytes)
            throws IOException, GeneralSecurityException {
        try (Socket plain = connector.connect(uri)) {
            plain.setSoTimeout(TIMEOUT_MS);
            Socket socket =
                    uri.getScheme().equals("https")
                            ? secured(plain, uri.getHost(), connector)
                            : plain;
            socket.getOutputStream().write(bytes);
            readHead(socket.getInputStream());
            readBody(socket.getInputStream());
        }
    }

    private static Socket secured(Socket plain, String host, Connector connector)
            throws IOException, GeneralSecurityException {
        SSLSocket tls =
                (SSLSocket)
                        connector
                                .tls()
                                .getSocketFactory()
                                .createSocket(plain, host, plain.getPort(), true);
        if (connector.settings().verifies()) {
            SSLParameters parameters = tls.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            tls.setSSLParameters(parameters);
        }
        return tls;
    }

    private void readHead(InputStream from) throws IOException {
        do {
            HeadParser parser = HeadParser.ofResponses(LIMITS, Compliance.RELAXED);
            HeadParser.Result parsed = parser.parse(in, response);
            while (parsed == HeadParser.Result.NEED_MORE && readMore(from)) {
                parsed = parser.parse(in, response);
            }
            if (parsed != HeadParser.Result.COMPLETE) {
                throw new IOException("not an HTTP/1 response");
            }
        } while (response.status() < FIRST_FINAL_STATUS);
        text.append(
                "HTTP/1.%d %d %s\n"
                        .formatted(response.minorVersion(), response.status(), response.reason()));
        for (int i = 0; i < response.fieldCount(); i++) {
            text.append(
                    response.name(i).toLowerCase(Locale.ROOT) + ": " + response.value(i) + "\r\n");
        }
        text.append("\r\n");
    }

    private void readBody(InputStream from) throws IOException {
        BodyKind framing = Framing.ofResponse(response, request.methodToken());
        BodyReader reader = new BodyReader();
        reader.start(framing, response.contentLength(), Compliance.RELAXED);
        int count;
        do {
            count = reader.nextData(in);
            text.append(in.readCharSequence(Math.max(0, count), StandardCharsets.ISO_8859_1));
        } while (count > 0
                || (count != BodyReader.ERROR && !reader.isFinished() && readMore(from)));
        if (!reader.isFinished() && framing != BodyKind.UNTIL_CLOSE) {
            throw new IOException("the body is incomplete");
        }
    }

    /** Reads more data. Returns false at end of stream. */
    private boolean readMore(InputStream from) throws IOException {
        if (!in.isWritable()
                || TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) > TIMEOUT_MS) {
            throw new IOException("the response is too long");
        }
        return in.writeBytes(from, Math.min(READ_BYTES, in.writableBytes())) >= 0;
    }
}
