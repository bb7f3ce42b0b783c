package io.aplomb.system.balancer;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;

/**
 * Load generator whose clients send GET requests on keep-alive connections until stopped or failed.
 * One lock guards their results. Waiting threads block on it, because spinning would take CPU time
 * from the process under test.
 */
public final class SteadyLoad implements AutoCloseable {
    public static final int CLIENTS = 4;
    private static final int REQUESTS_PER_CONNECTION = 20;
    private static final int RESPONSE_TIMEOUT_MS = 30_000;
    private static final int LIMIT_S = 90;
    private static final byte[] REQUEST =
            "GET / HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    private final Connector connector;
    private final List<Thread> threads = new ArrayList<>();
    private final Object lock = new Object();
    private boolean stopping;
    private int responses;
    private String last = "";
    private final List<String> refused = new ArrayList<>();
    private final List<String> broken = new ArrayList<>();

    /** Opens a connection to the server. */
    public interface Connector {
        Socket connect() throws IOException;
    }

    private SteadyLoad(Connector connector) {
        this.connector = connector;
    }

    public static SteadyLoad on(int port) {
        return through(() -> new Socket(InetAddress.getLoopbackAddress(), port));
    }

    public static SteadyLoad through(Connector connector) {
        SteadyLoad load = new SteadyLoad(connector);
        for (int i = 0; i < CLIENTS; i++) {
            load.threads.add(Thread.ofPlatform().daemon().start(load::run));
        }
        return load;
    }

    private void run() {
        while (isRunning()) {
            Socket connection;
            try {
                connection = connector.connect();
            } catch (IOException failure) {
                recordFailure(refused, failure.toString());
                return;
            }
            try (connection) {
                connection.setSoTimeout(RESPONSE_TIMEOUT_MS);
                requests(connection);
            } catch (IOException failure) {
                recordFailure(broken, failure.toString());
                return;
            }
        }
    }

    private void requests(Socket connection) throws IOException {
        for (int i = 0; i < REQUESTS_PER_CONNECTION && isRunning(); i++) {
            connection.getOutputStream().write(REQUEST);
            String response = readResponse(connection);
            if (!response.startsWith("HTTP/1.1 200 ")) {
                recordFailure(broken, response.isEmpty() ? "closed without a response" : response);
                return;
            }
            synchronized (lock) {
                last = response;
                responses++;
                lock.notifyAll();
            }
            if (response.toLowerCase(Locale.ROOT).contains("connection: close")) {
                return;
            }
        }
    }

    /**
     * Reads one response with a Content-Length. Returns the part received if the server closes
     * during the head.
     */
    private static String readResponse(Socket connection) throws IOException {
        StringBuilder text = new StringBuilder();
        while (text.indexOf("\r\n\r\n") < 0) {
            int nextByte = connection.getInputStream().read();
            if (nextByte < 0) {
                return text.toString();
            }
            text.append((char) nextByte);
        }
        String lower = text.toString().toLowerCase(Locale.ROOT);
        int at = lower.indexOf("content-length:");
        if (at >= 0) {
            int length =
                    Integer.parseInt(lower.substring(at + 15, lower.indexOf("\r\n", at)).strip());
            byte[] body = connection.getInputStream().readNBytes(length);
            if (body.length < length) {
                throw new IOException("closed within the body of " + text);
            }
            text.append(new String(body, StandardCharsets.ISO_8859_1));
        }
        return text.toString();
    }

    private boolean isRunning() {
        synchronized (lock) {
            return !stopping;
        }
    }

    private void recordFailure(List<String> failures, String description) {
        synchronized (lock) {
            if (!stopping) {
                failures.add(description);
                lock.notifyAll();
            }
        }
    }

    /** Returns the last successful response. */
    public String last() {
        synchronized (lock) {
            return last;
        }
    }

    /** Waits until this many more requests have been answered, or one has failed. */
    public void awaitMore(int count) throws InterruptedException {
        int until;
        synchronized (lock) {
            until = responses + count;
        }
        await(() -> responses >= until);
    }

    /** Waits until a response contains the text, or a request has failed. */
    public void awaitResponse(String part) throws InterruptedException {
        await(() -> last.contains(part));
    }

    private void await(BooleanSupplier condition) throws InterruptedException {
        long deadlineNs = System.nanoTime() + SECONDS.toNanos(LIMIT_S);
        synchronized (lock) {
            while (!condition.getAsBoolean() && refused.isEmpty() && broken.isEmpty()) {
                long leftMs = (deadlineNs - System.nanoTime()) / 1_000_000;
                if (leftMs <= 0) {
                    throw new AssertionError("timed out; last response: " + last);
                }
                lock.wait(leftMs);
            }
        }
    }

    /** Returns the failures on established connections. */
    public List<String> broken() {
        synchronized (lock) {
            return List.copyOf(broken);
        }
    }

    /** Stops the clients and returns all failures. */
    public List<String> stop() throws InterruptedException {
        close();
        for (Thread thread : threads) {
            thread.join();
        }
        synchronized (lock) {
            List<String> failures = new ArrayList<>(refused);
            failures.addAll(broken);
            return failures;
        }
    }

    @Override
    public void close() {
        synchronized (lock) {
            stopping = true;
        }
    }
}
