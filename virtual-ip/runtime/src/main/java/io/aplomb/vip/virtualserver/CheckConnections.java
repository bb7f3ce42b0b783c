package io.aplomb.vip.virtualserver;

import io.aplomb.base.net.IpAddress;
import io.aplomb.vip.model.Checker.Target;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Factory for check connections, bound to the configured source address and port. */
final class CheckConnections {

    private CheckConnections() {}

    /** Connects within the check's timeout, which also applies to each later read. */
    static Socket open(Target target) throws IOException {
        Socket socket = new Socket();
        try {
            IpAddress from = target.bindAddress();
            if (from != null || target.bindPort() != 0) {
                socket.setReuseAddress(true);
                socket.bind(new InetSocketAddress(address(from), target.bindPort()));
            }
            int timeoutMs = timeoutMs(target);
            socket.connect(
                    new InetSocketAddress(address(target.address()), target.port()), timeoutMs);
            socket.setSoTimeout(timeoutMs);
            return socket;
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    static int timeoutMs(Target target) {
        long timeoutMs = TimeUnit.NANOSECONDS.toMillis(target.connectTimeoutNs());
        return Math.clamp(timeoutMs, 1, Integer.MAX_VALUE);
    }

    static @Nullable InetAddress address(@Nullable IpAddress ip) throws IOException {
        return ip == null ? null : InetAddress.getByAddress(ip.toBytes());
    }
}
