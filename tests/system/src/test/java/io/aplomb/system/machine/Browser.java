package io.aplomb.system.machine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import javax.net.ssl.SSLContext;

/**
 * Minimal HTTP client that sends one request per connection, from the calling thread's network
 * namespace.
 */
public final class Browser {

    private static final int TIMEOUT_MS = 30_000;

    private final SSLContext tls;

    /**
     * Creates a client.
     *
     * @param tls the context that defines the trusted certificates
     */
    public Browser(SSLContext tls) {
        this.tls = tls;
    }

    /** A response, with its status, head and body. */
    public record Page(int status, String head, String body) {

        /** Returns the first line of the body. */
        public String firstLine() {
            return body.lines().findFirst().orElse("");
        }
    }

    /**
     * Sends a GET to a URI whose host is an IP address.
     *
     * @param fields additional header lines, each terminated by CRLF
     */
    public Page get(String uri, String fields) throws IOException {
        URI target = URI.create(uri);
        boolean secure = target.getScheme().equals("https");
        int port = target.getPort() > 0 ? target.getPort() : secure ? 443 : 80;
        try (Socket plain = new Socket()) {
            plain.connect(new InetSocketAddress(target.getHost(), port), TIMEOUT_MS);
            plain.setSoTimeout(TIMEOUT_MS);
            Socket socket =
                    secure
                            ? tls.getSocketFactory()
                                    .createSocket(plain, target.getHost(), port, true)
                            : plain;
            String path = uri.substring(uri.indexOf('/', uri.indexOf("//") + 2));
            String request =
                    "GET %s HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n%s\r\n"
                            .formatted(path, target.getHost(), fields);
            socket.getOutputStream().write(request.getBytes(ISO_8859_1));
            return page(new String(socket.getInputStream().readAllBytes(), ISO_8859_1));
        }
    }

    private static Page page(String response) {
        int end = response.indexOf("\r\n\r\n");
        if (!response.startsWith("HTTP/1.") || end < 0) {
            throw new AssertionError("not an HTTP response: " + response);
        }
        return new Page(
                Integer.parseInt(response.substring(9, 12)),
                response.substring(0, end + 2),
                response.substring(end + 4));
    }
}
