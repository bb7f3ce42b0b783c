package io.aplomb.system.machine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.util.Locale;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * Test web server that responds to every request with its name on one line, followed by the request
 * head.
 */
public final class Origin implements Closeable {

    private static final int HEAD_LIMIT_BYTES = 65_536;

    private final String name;
    private final ServerSocket listener;
    private final @Nullable SSLContext tls;

    private Origin(String name, ServerSocket listener, @Nullable SSLContext tls) {
        this.name = name;
        this.listener = listener;
        this.tls = tls;
    }

    /**
     * Starts a server in the calling thread's network namespace.
     *
     * @param tls null for cleartext
     */
    public static Origin listening(String name, String address, int port, @Nullable SSLContext tls)
            throws IOException {
        ServerSocket listener = new ServerSocket();
        // A load balancer on the same machine may listen on the same port with a wildcard address.
        listener.setOption(StandardSocketOptions.SO_REUSEPORT, true);
        listener.bind(new InetSocketAddress(address, port));
        Origin origin = new Origin(name, listener, tls);
        Thread.ofVirtual().name(name).start(origin::accept);
        return origin;
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                Thread.ofVirtual().start(() -> serve(client));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void serve(Socket client) {
        try (client;
                Socket socket = tls == null ? client : accepted(tls, client)) {
            for (String head = head(socket); !head.isEmpty(); head = head(socket)) {
                byte[] body = (name + '\n' + head).getBytes(ISO_8859_1);
                String response = "HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n";
                socket.getOutputStream()
                        .write(response.formatted(body.length).getBytes(ISO_8859_1));
                socket.getOutputStream().write(body);
                if (head.toLowerCase(Locale.ROOT).contains("\r\nconnection: close\r\n")) {
                    return;
                }
            }
        } catch (IOException gone) {
            // A health check that only connects, or a client that disconnected early.
        }
    }

    private static Socket accepted(SSLContext tls, Socket client) throws IOException {
        SSLSocket socket =
                (SSLSocket)
                        tls.getSocketFactory().createSocket(client, null, client.getPort(), true);
        socket.setUseClientMode(false);
        return socket;
    }

    /** Reads one request head. Returns an empty string at the end of the connection. */
    private static String head(Socket socket) throws IOException {
        InputStream in = socket.getInputStream();
        StringBuilder head = new StringBuilder();
        while (!head.toString().endsWith("\r\n\r\n") && head.length() < HEAD_LIMIT_BYTES) {
            int nextByte = in.read();
            if (nextByte < 0) {
                return "";
            }
            head.append((char) nextByte);
        }
        return head.toString();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
