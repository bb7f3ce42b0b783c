package io.aplomb.monitoring.probe;

import io.aplomb.host.probe.Endpoint;
import io.aplomb.monitoring.probe.ParallelHostCheck.UnexpectedResponseException;
import io.aplomb.monitoring.probe.Probe.InvalidArgumentsException;
import io.aplomb.monitoring.probe.Probe.Result;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Monitors for reachability, open TCP ports and protocol greetings. */
final class NetworkProbes {

    private static final int TELNET = 23;
    private static final int PING_RETRIES = 3;
    private static final int PING_MS = 2000;
    private static final int NS_PER_MS = 1_000_000;

    private NetworkProbes() {}

    /** Creates {@code fping.monitor [-a] [-r retries] [-s slow-ms] [-t wait-ms]}. */
    static Probe fping(List<String> arguments) throws InvalidArgumentsException {
        ProbeArguments options =
                ProbeArguments.of(arguments, Set.of("r", "s", "t"), Set.of("a", "T"));
        int tries = options.number("r", PING_RETRIES) + 1;
        int waitMs = Math.max(1, options.number("t", PING_MS));
        int slowMs = options.number("s", Integer.MAX_VALUE);
        boolean allMustFail = options.has("a");
        return hosts -> {
            Result result =
                    ParallelHostCheck.check(hosts, host -> ping(host, tries, waitMs, slowMs));
            long failing = result.output().lines().findFirst().orElse("").split(" ").length;
            return allMustFail && result.exit() != 0 && failing < hosts.size()
                    ? Result.success(result.output())
                    : result;
        };
    }

    /** Creates {@code ping.monitor [-c count] [-6]}. */
    static Probe ping(List<String> arguments) throws InvalidArgumentsException {
        ProbeArguments options = ProbeArguments.of(arguments, Set.of("c"), Set.of("6"));
        int tries = Math.max(1, options.number("c", 1));
        return hosts ->
                ParallelHostCheck.check(
                        hosts, host -> ping(host, tries, PING_MS, Integer.MAX_VALUE));
    }

    /**
     * Pings by ICMP if permitted, otherwise by TCP, where a refused connection counts as reachable
     * ({@link InetAddress#isReachable}).
     */
    private static String ping(String host, int tries, int waitMs, int slowMs) throws IOException {
        InetAddress address = InetAddress.getByName(host);
        for (int i = 0; i < tries; i++) {
            long startNs = System.nanoTime();
            if (address.isReachable(waitMs)) {
                double ms = (double) (System.nanoTime() - startNs) / NS_PER_MS;
                if (ms > slowMs) {
                    throw new UnexpectedResponseException(
                            String.format(Locale.ROOT, "answered after %.1f ms", ms));
                }
                return String.format(Locale.ROOT, "answered after %.1f ms", ms);
            }
        }
        throw new UnexpectedResponseException("no answer");
    }

    /** Creates {@code tcp.monitor [-p port] [-t seconds]}. */
    static Probe tcp(List<String> arguments) throws InvalidArgumentsException {
        ProbeArguments options = ProbeArguments.of(arguments, Set.of("p", "t"), Set.of());
        int port = options.port("p", TELNET);
        int timeoutMs = options.timeoutMs("t", 10);
        return hosts ->
                ParallelHostCheck.check(
                        hosts,
                        host -> {
                            try (Socket _ = Endpoint.of(host, port, timeoutMs).connect()) {
                                return "port %d is open".formatted(port);
                            }
                        });
    }

    /**
     * Creates a monitor such as {@code smtp.monitor [-p port] [-t seconds]}, which checks the
     * server's greeting.
     *
     * @param defaultPort the default port
     * @param ready the expected prefix of the greeting
     */
    static Probe greeting(List<String> arguments, int defaultPort, String ready)
            throws InvalidArgumentsException {
        ProbeArguments options = ProbeArguments.of(arguments, Set.of("p", "t"), Set.of());
        int port = options.port("p", defaultPort);
        int timeoutMs = options.timeoutMs("t", 30);
        return hosts ->
                ParallelHostCheck.check(hosts, host -> greeting(host, port, timeoutMs, ready));
    }

    /**
     * Reads the greeting. A hyphen after the code marks a continuation line (RFC 5321, section
     * 4.2).
     */
    private static String greeting(String host, int port, int timeoutMs, String ready)
            throws IOException {
        try (Socket socket = Endpoint.of(host, port, timeoutMs).connect()) {
            InputStream in = socket.getInputStream();
            String greeting = ProbeSockets.readLine(in);
            String last = greeting;
            while (last.startsWith(ready + "-")) {
                last = ProbeSockets.readLine(in);
            }
            if (!last.startsWith(ready)) {
                throw new UnexpectedResponseException("unexpected greeting: " + last);
            }
            socket.getOutputStream().write(ProbeSockets.ascii("QUIT\r\n"));
            return greeting;
        }
    }
}
