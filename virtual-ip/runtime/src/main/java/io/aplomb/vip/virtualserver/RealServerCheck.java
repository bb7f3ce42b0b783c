package io.aplomb.vip.virtualserver;

import io.aplomb.base.net.IpAddress;
import io.aplomb.host.probe.Endpoint;
import io.aplomb.vip.lvs.pool.VirtualServerState;
import io.aplomb.vip.model.Checker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Single health check of a real server. May block; runs on a virtual thread that is stopped by
 * interruption.
 */
interface RealServerCheck {

    /**
     * Runs the check.
     *
     * @throws IOException if the server is unreachable; the message gives the reason
     */
    Result run() throws IOException, InterruptedException;

    /**
     * Result of a check.
     *
     * @param text description for the log
     * @param status a program's exit status, which may set a weight ({@link
     *     VirtualServerState#weightChange}); empty for other checks
     */
    record Result(boolean success, String text, OptionalInt status) {
        static Result passed(String text) {
            return new Result(true, text, OptionalInt.empty());
        }

        static Result failed(String text) {
            return new Result(false, text, OptionalInt.empty());
        }
    }

    /** Returns the endpoint that a check connects to, with its source address and timeout. */
    static Endpoint endpoint(Checker.Target target) throws IOException {
        IpAddress from = target.bindAddress();
        boolean bound = from != null || target.bindPort() != 0;
        long timeoutMs = TimeUnit.NANOSECONDS.toMillis(target.connectTimeoutNs());
        return new Endpoint(
                socketAddress(target.address(), target.port()),
                bound ? socketAddress(from, target.bindPort()) : null,
                Math.clamp(timeoutMs, 1, Integer.MAX_VALUE));
    }

    private static InetSocketAddress socketAddress(@Nullable IpAddress ip, int port)
            throws IOException {
        return new InetSocketAddress(
                ip == null ? null : InetAddress.getByAddress(ip.toBytes()), port);
    }

    /** Returns the configuration keyword of a check, for messages. */
    static String keyword(Checker checker) {
        return switch (checker) {
            case Checker.Tcp _ -> "TCP_CHECK";
            case Checker.Http http -> http.tls() ? "SSL_GET" : "HTTP_GET";
            case Checker.Misc _ -> "MISC_CHECK";
            case Checker.Dns _ -> "DNS_CHECK";
            case Checker.Smtp _ -> "SMTP_CHECK";
            case Checker.Ping _ -> "PING_CHECK";
            case Checker.Udp _ -> "UDP_CHECK";
        };
    }
}
