package io.aplomb.system.cluster.lab;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.aplomb.testkit.Polling;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Load generator whose clients send lines to an echo service at one address, reconnecting as
 * needed.
 */
public final class ClientLoad implements AutoCloseable {
    private static final int CLIENTS = 4;
    private static final int SERVICE_PORT = 7;
    private static final int PAUSE_MS = 50;
    private static final int RESPONSE_TIMEOUT_MS = 500;
    private static final byte[] LINE = "are you there?\n".getBytes(US_ASCII);

    private final ClusterLab lab;
    private final String address;
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean stopped;
    private long responses;
    private long seenNs = System.nanoTime();
    private long longestGapNs;

    private ClientLoad(ClusterLab lab, String address) {
        this.lab = lab;
        this.address = address;
    }

    /** Starts the clients. */
    public static ClientLoad start(ClusterLab lab, String address) {
        ClientLoad load = new ClientLoad(lab, address);
        for (int client = 1; client <= CLIENTS; client++) {
            load.threads.add(Thread.ofPlatform().name("client-" + client).start(load::run));
        }
        return load;
    }

    private void run() {
        while (!stopped) {
            try (SocketChannel channel = lab.clientChannel()) {
                Socket socket = channel.socket();
                socket.connect(new InetSocketAddress(address, SERVICE_PORT), RESPONSE_TIMEOUT_MS);
                socket.setSoTimeout(RESPONSE_TIMEOUT_MS);
                exchangeLines(socket);
            } catch (IOException gone) {
                // The address is moving to another machine; reconnect.
                pause();
            }
        }
    }

    private void exchangeLines(Socket socket) throws IOException {
        while (!stopped) {
            socket.getOutputStream().write(LINE);
            if (socket.getInputStream().readNBytes(LINE.length).length < LINE.length) {
                return;
            }
            recordResponse(System.nanoTime());
            pause();
        }
    }

    private void pause() {
        try {
            Polling.pause(PAUSE_MS);
        } catch (InterruptedException ended) {
            stopped = true;
        }
    }

    private synchronized void recordResponse(long nowNs) {
        responses++;
        longestGapNs = Math.max(longestGapNs, nowNs - seenNs);
        seenNs = nowNs;
    }

    /** Returns the total number of lines echoed to all clients. */
    public synchronized long responses() {
        return responses;
    }

    /** Returns the longest time in which no client got a response. */
    public synchronized Duration longestGap() {
        return Duration.ofNanos(longestGapNs);
    }

    /** Resets the longest gap. */
    public synchronized void resetGaps() {
        seenNs = System.nanoTime();
        longestGapNs = 0;
    }

    @Override
    public void close() {
        stopped = true;
        threads.forEach(Polling::join);
    }
}
