package io.aplomb.testkit;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** Client that sends the requests of a site's {@code #>} lines, and describes the responses. */
public record SiteClient(int port, int tlsPort, TrustManager trust) {
    private static final int TIMEOUT_MS = 30_000;

    /** Fields that name the time, and those of the connection and its framing. */
    private static final Set<String> IGNORED =
            Set.of("date", "connection", "keep-alive", "content-length", "transfer-encoding");

    /** Fills in the addresses on which a site listens. */
    public String withAddresses(String site) {
        return site.replace("@HTTP@", "127.0.0.1:" + port)
                .replace("@HTTPS@", "127.0.0.1:" + tlsPort);
    }

    /** Replaces the two ports in a text with names. */
    public String withoutPorts(String text) {
        return text.replaceAll("(?<=[:=\\[])" + port + "\\b", "HTTP")
                .replaceAll("(?<=[:=\\[])" + tlsPort + "\\b", "HTTPS");
    }

    /** Sends {@code [TLS] METHOD TARGET | FIELD: VALUE | ...}. */
    public String send(String request) throws IOException, GeneralSecurityException {
        boolean tls = request.startsWith("TLS ");
        List<String> parts = List.of(request.substring(tls ? 4 : 0).split(" \\| "));
        StringBuilder message = new StringBuilder(parts.getFirst()).append(" HTTP/1.1\r\n");
        int length = 0;
        for (String field : parts.subList(1, parts.size())) {
            message.append(field).append("\r\n");
            length =
                    field.startsWith("Content-Length: ")
                            ? Integer.parseInt(field.substring(16))
                            : length;
        }
        message.append(request.contains("| Host:") ? "" : "Host: a.example\r\n");
        message.append(
                request.contains("| Upgrade:")
                        ? "Connection: close, upgrade"
                        : "Connection: close");
        message.append("\r\n\r\n").append("x".repeat(length));
        try (Socket socket = connect(tls)) {
            socket.setSoTimeout(TIMEOUT_MS);
            socket.getOutputStream()
                    .write(message.toString().getBytes(StandardCharsets.ISO_8859_1));
            return describe(
                    new String(
                            socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1));
        }
    }

    private Socket connect(boolean tls) throws IOException, GeneralSecurityException {
        if (!tls) {
            return new Socket(InetAddress.getLoopbackAddress(), port);
        }
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {trust}, null);
        return context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), tlsPort);
    }

    private static String describe(String response) throws IOException {
        int end = response.indexOf("\r\n\r\n");
        if (end < 0) {
            return "closed\n";
        }
        List<String> lines = response.substring(0, end).lines().toList();
        List<String> fields = new ArrayList<>();
        String body = response.substring(end + 4);
        for (String line : lines.subList(1, lines.size())) {
            String name = line.substring(0, line.indexOf(':')).toLowerCase(Locale.ROOT);
            body = name.equals("transfer-encoding") ? withoutChunks(body) : body;
            if (!IGNORED.contains(name)) {
                boolean fromNow = name.equals("expires") && !line.matches(".* (1970|2037) .*");
                fields.add(fromNow ? name : name + line.substring(name.length()));
            }
        }
        if (fields.contains("content-encoding: gzip") && !body.isEmpty()) {
            try (InputStream in =
                    new GZIPInputStream(
                            new ByteArrayInputStream(body.getBytes(StandardCharsets.ISO_8859_1)))) {
                body = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
            }
        }
        fields.sort(null);
        String content =
                body.length() > 10_000 ? body.length() + " bytes, hash " + body.hashCode() : body;
        return (lines.getFirst().substring(9, 12)
                        + "\n"
                        + String.join("\n", fields)
                        + "\n\n"
                        + content)
                .replaceAll("(?<=--|boundary=)\\d{20}", "BOUNDARY");
    }

    private static String withoutChunks(String body) {
        StringBuilder data = new StringBuilder();
        for (int at = 0; at < body.length(); ) {
            int start = body.indexOf("\r\n", at) + 2;
            int size = Integer.parseInt(body.substring(at, start - 2), 16);
            data.append(body, start, start + size);
            at = start + size + 2;
        }
        return data.toString();
    }
}
