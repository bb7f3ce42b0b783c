package io.aplomb.monitoring.timeline;

import io.aplomb.host.probe.Endpoint;
import io.aplomb.linux.SystemError;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * The target of a probe. Success is an HTTP status below 500 or, without a path, an established
 * connection.
 *
 * @param name the target as typed
 * @param path empty to test only the connection
 */
record ProbeTarget(String name, String host, int port, boolean tls, Optional<String> path) {

    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;
    private static final int FIRST_BAD_STATUS = 500;

    /** The rest of a longer response is not read. */
    private static final int MAX_PAGE_BYTES = 65_536;

    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] ([0-9]{3})\\b");

    /**
     * Parses {@code http://...}, {@code https://...} or {@code HOST:PORT}.
     *
     * @throws IllegalArgumentException with a message for the user, for anything else
     */
    static ProbeTarget parse(String typed) {
        boolean page = typed.startsWith("http://") || typed.startsWith("https://");
        try {
            URI uri = new URI(page ? typed : "tcp://" + typed);
            String host = uri.getHost();
            boolean tls = "https".equals(uri.getScheme());
            int defaultPort = tls ? HTTPS_PORT : HTTP_PORT;
            if (host != null && (page || (uri.getPort() > 0 && uri.getRawPath().isEmpty()))) {
                String query = uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery();
                String path = uri.getRawPath().isEmpty() ? "/" : uri.getRawPath();
                return new ProbeTarget(
                        typed,
                        host.startsWith("[") ? host.substring(1, host.length() - 1) : host,
                        uri.getPort() > 0 ? uri.getPort() : defaultPort,
                        tls,
                        page ? Optional.of(path + query) : Optional.empty());
            }
        } catch (URISyntaxException invalid) {
            // Reported below, with the valid forms.
        }
        throw new IllegalArgumentException(
                "'%s' is not a valid target: write http://HOST/PAGE, https://... or HOST:PORT"
                        .formatted(typed));
    }

    /**
     * Probes once, on a new connection.
     *
     * @param timeoutMs the timeout for connecting and for each read
     * @return the reason for failure; empty on success
     */
    Optional<String> probe(int timeoutMs) {
        try (Socket socket = Endpoint.of(host, port, timeoutMs).connect()) {
            return path.isEmpty() ? Optional.empty() : page(socket, path.get());
        } catch (IOException failed) {
            return Optional.of(SystemError.reason(failed));
        }
    }

    private Optional<String> page(Socket plain, String requestPath) throws IOException {
        try (Socket socket = tls ? encrypted(plain) : plain) {
            String request =
                    "GET %s HTTP/1.1\r\nHost: %s\r\nUser-Agent: aplomb-probe\r\nConnection: close\r\n\r\n"
                            .formatted(requestPath, hostField());
            socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
            InputStream in = socket.getInputStream();
            String response =
                    new String(in.readNBytes(MAX_PAGE_BYTES), StandardCharsets.ISO_8859_1);
            Matcher status = STATUS.matcher(response);
            if (!status.lookingAt()) {
                return Optional.of(response.isEmpty() ? "closed without an answer" : "no HTTP");
            }
            int code = Integer.parseInt(status.group(1));
            return code < FIRST_BAD_STATUS ? Optional.empty() : Optional.of("status " + code);
        }
    }

    private Socket encrypted(Socket plain) throws IOException {
        SSLSocketFactory factory = (SSLSocketFactory) SSLSocketFactory.getDefault();
        SSLSocket socket = (SSLSocket) factory.createSocket(plain, host, port, true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    private String hostField() {
        String named = host.indexOf(':') < 0 ? host : "[" + host + "]";
        return port == (tls ? HTTPS_PORT : HTTP_PORT) ? named : named + ":" + port;
    }
}
