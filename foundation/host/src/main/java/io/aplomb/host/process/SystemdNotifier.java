package io.aplomb.host.process;

import io.aplomb.linux.RawSocket;
import io.aplomb.linux.SystemCallException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a server's state to systemd (sd_notify(3)). Does nothing unless NOTIFY_SOCKET is set. */
public final class SystemdNotifier {
    private static final Logger LOG = LoggerFactory.getLogger("aplomb.systemd");
    private static final short AF_UNIX = 1;
    private static final int NS_PER_US = 1_000;

    private final String socket;

    public SystemdNotifier(Map<String, String> environment) {
        this.socket = environment.getOrDefault("NOTIFY_SOCKET", "");
    }

    /** Reports that the server is ready, after startup or a reload. */
    public void ready(String status) {
        send("READY=1\nMAINPID=" + ProcessHandle.current().pid() + "\nSTATUS=" + status);
    }

    /** Reports that a reload has started; {@link #ready} must follow. */
    public void reloading(String status) {
        send("RELOADING=1\nMONOTONIC_USEC=" + System.nanoTime() / NS_PER_US + "\nSTATUS=" + status);
    }

    /** Reports that the server is stopping. */
    public void stopping(String status) {
        send("STOPPING=1\nSTATUS=" + status);
    }

    /** Reports that the server is stopping, and needs up to some more time from now on. */
    public void delayStop(String status, Duration time) {
        send(
                "STOPPING=1\nEXTEND_TIMEOUT_USEC="
                        + time.toNanos() / NS_PER_US
                        + "\nSTATUS="
                        + status);
    }

    private void send(String text) {
        if (socket.isEmpty()) {
            return;
        }
        try (RawSocket datagrams = RawSocket.open(AF_UNIX, RawSocket.SOCK_DGRAM, 0)) {
            datagrams.send(text.getBytes(StandardCharsets.UTF_8), address());
        } catch (SystemCallException refused) {
            LOG.warn("cannot notify systemd: {}", refused.getMessage());
        }
    }

    /**
     * Returns the socket address. A name that starts with {@code @} is abstract and starts with a
     * zero byte (unix(7)).
     */
    private byte[] address() {
        byte[] path = socket.getBytes(StandardCharsets.UTF_8);
        ByteBuffer address =
                ByteBuffer.allocate(Short.BYTES + path.length + (socket.startsWith("@") ? 0 : 1))
                        .order(ByteOrder.nativeOrder())
                        .putShort(AF_UNIX)
                        .put(path);
        if (socket.startsWith("@")) {
            address.put(Short.BYTES, (byte) 0);
        }
        return address.array();
    }
}
