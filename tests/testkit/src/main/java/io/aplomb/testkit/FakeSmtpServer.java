package io.aplomb.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Minimal SMTP server (RFC 5321) for tests. Serves one connection at a time. */
public final class FakeSmtpServer implements Closeable {

    private static final long TIMEOUT_S = 60;

    private final ServerSocket socket =
            new ServerSocket(Ports.free(), 50, InetAddress.getLoopbackAddress());
    private final BlockingQueue<List<String>> sessions = new LinkedBlockingQueue<>();
    private final Set<String> refused = ConcurrentHashMap.newKeySet();
    private final AtomicInteger busy = new AtomicInteger();
    private final Semaphore rejected = new Semaphore(0);
    private volatile String extension = "";
    private volatile @Nullable SSLContext tls;
    private volatile String password = "";

    public FakeSmtpServer() throws IOException {
        Thread.ofVirtual().start(this::run);
    }

    public int port() {
        return socket.getLocalPort();
    }

    /** Rejects a recipient from now on. */
    public void refuse(String recipient) {
        refused.add("RCPT TO:<" + recipient + ">");
    }

    /** Advertises an extension in the EHLO reply. */
    public void offer(String offered) {
        extension = offered;
    }

    /** Offers STARTTLS, and after it a login, which must have this password. */
    public void demandLogin(SSLContext context, String expected) {
        tls = context;
        password = expected;
    }

    /** Rejects the next connections with 421. */
    public void rejectAsBusy(int connections) {
        busy.set(connections);
    }

    /** Waits until one more connection has been rejected as busy. */
    public void awaitRejection() throws InterruptedException {
        assertThat(rejected.tryAcquire(TIMEOUT_S, SECONDS)).isTrue();
    }

    /** Returns the client's lines from the next session that delivered a message. */
    public List<String> next() throws InterruptedException {
        List<String> next = sessions.poll(TIMEOUT_S, SECONDS);
        assertThat(next).as("a message within %s s", TIMEOUT_S).isNotNull();
        return next;
    }

    public boolean isEmpty() {
        return sessions.isEmpty();
    }

    private void run() {
        while (!socket.isClosed()) {
            try (Socket client = socket.accept()) {
                serve(client);
            } catch (IOException ended) {
                // The client disconnected, or the server was closed.
            }
        }
    }

    private void serve(Socket client) throws IOException {
        if (busy.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            reply(client, "421 busy");
            rejected.release();
            return;
        }
        reply(client, "220 ready");
        converse(client, tls);
    }

    /** Answers commands. With a context, the only one that leads further is STARTTLS. */
    private void converse(Socket client, @Nullable SSLContext upgrade) throws IOException {
        String offered = upgrade != null ? "STARTTLS" : tls != null ? "AUTH PLAIN" : extension;
        List<String> lines = new ArrayList<>();
        BufferedReader in =
                new BufferedReader(
                        new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
        boolean delivered = false;
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            lines.add(line);
            String verb = line.split(" ", 2)[0].toUpperCase(Locale.ROOT);
            if (upgrade != null && verb.equals("STARTTLS")) {
                reply(client, "220 go on");
                try (Socket secure = upgrade.getSocketFactory().createSocket(client, null, true)) {
                    converse(secure, null);
                }
                return;
            } else if (upgrade != null && !verb.equals("EHLO")) {
                reply(client, "530 STARTTLS first");
            } else if (refused.contains(line)) {
                reply(client, "550 nobody of that name");
            } else if (verb.equals("DATA")) {
                reply(client, "354 go on");
                read(in, lines);
                delivered = true;
                reply(client, "250 taken");
            } else if (verb.equals("EHLO") && !offered.isEmpty()) {
                reply(client, "250-well");
                reply(client, "250 " + offered);
            } else if (verb.equals("AUTH")) {
                byte[] login =
                        Base64.getDecoder().decode(line.substring(line.lastIndexOf(' ') + 1));
                boolean right = new String(login, StandardCharsets.UTF_8).endsWith('\0' + password);
                reply(client, right ? "235 welcome" : "535 wrong password");
            } else if (verb.equals("QUIT")) {
                reply(client, "221 bye");
                break;
            } else {
                reply(client, "250 well");
            }
        }
        if (delivered) {
            sessions.add(lines);
        }
    }

    private static void read(BufferedReader in, List<String> lines) throws IOException {
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            lines.add(line);
            if (line.equals(".")) {
                return;
            }
        }
    }

    private static void reply(Socket client, String line) throws IOException {
        client.getOutputStream().write((line + "\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
