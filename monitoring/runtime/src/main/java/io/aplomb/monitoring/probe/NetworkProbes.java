package io.aplomb.monitoring.probe;

import io.aplomb.monitoring.probe.EachHost.WrongAnswerException;
import io.aplomb.monitoring.probe.Probe.Answer;
import io.aplomb.monitoring.probe.Probe.WordsException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Set;

/** Monitors for reachability, open TCP ports and protocol greetings. */
final class NetworkProbes {

    private static final int TELNET = 23;
    private static final int PING_RETRIES = 3;
    private static final int PING_MS = 2000;
    private static final int NS_PER_MS = 1_000_000;

    private NetworkProbes() {}

    /** Creates {@code fping.monitor [-a] [-r retries] [-s slow-ms] [-t wait-ms]}. */
    static Probe fping(List<String> words) throws WordsException {
        Words read = Words.of(words, Set.of("r", "s", "t"), Set.of("a", "T"));
        int tries = read.number("r", PING_RETRIES) + 1;
        int waitMs = Math.max(1, read.number("t", PING_MS));
        int slowMs = read.number("s", Integer.MAX_VALUE);
        boolean allMustFail = read.has("a");
        return hosts -> {
            Answer answer = EachHost.ask(hosts, host -> ping(host, tries, waitMs, slowMs));
            long failing = answer.output().lines().findFirst().orElse("").split(" ").length;
            return allMustFail && answer.exit() != 0 && failing < hosts.size()
                    ? Answer.good(answer.output())
                    : answer;
        };
    }

    /** Creates {@code ping.monitor [-c count] [-6]}. */
    static Probe ping(List<String> words) throws WordsException {
        Words read = Words.of(words, Set.of("c"), Set.of("6"));
        int tries = Math.max(1, read.number("c", 1));
        return hosts -> EachHost.ask(hosts, host -> ping(host, tries, PING_MS, Integer.MAX_VALUE));
    }

    /** Pings by ICMP if permitted, otherwise by TCP, where a refused connection counts as reachable ({@link InetAddress#isReachable}). */
    private static String ping(String host, int tries, int waitMs, int slowMs) throws IOException {
        InetAddress address = InetAddress.getByName(host);
        for (int i = 0; i < tries; i++) {
            long beginNs = System.nanoTime();
            if (address.isReachable(waitMs)) {
                double ms = (double) (System.nanoTime() - beginNs) / NS_PER_MS;
                if (ms > slowMs) {
                    throw new WrongAnswerException("answered after %.1f ms".formatted(ms));
                }
                return "answered after %.1f ms".formatted(ms);
            }
        }
        throw new WrongAnswerException("no answer");
    }

    /** Creates {@code tcp.monitor [-p port] [-t seconds]}. */
    static Probe tcp(List<String> words) throws WordsException {
        Words read = Words.of(words, Set.of("p", "t"), Set.of());
        int port = read.port("p", TELNET);
        int timeoutMs = read.timeoutMs("t", 10);
        return hosts ->
                EachHost.ask(
                        hosts,
                        host -> {
                            try (Socket _ = Lines.connect(host, port, timeoutMs)) {
                                return "port %d is open".formatted(port);
                            }
                        });
    }

    /** Creates a monitor such as {@code smtp.monitor [-p port] [-t seconds]}, which checks the server's greeting. @param usualPort the default port @param ready the expected prefix of the greeting */
    static Probe greeting(List<String> words, int usualPort, String ready) throws WordsException {
        Words read = Words.of(words, Set.of("p", "t"), Set.of());
        int port = read.port("p", usualPort);
        int timeoutMs = read.timeoutMs("t", 30);
        return hosts -> EachHost.ask(hosts, host -> greeting(host, port, timeoutMs, ready));
    }

    /** Reads the greeting. A hyphen after the code marks a continuation line (RFC 5321, section 4.2). */
    private static String greeting(String host, int port, int timeoutMs, String ready)
            throws IOException {
        try (Socket socket = Lines.connect(host, port, timeoutMs)) {
            InputStream in = socket.getInputStream();
            String greeting = Lines.line(in);
            String last = greeting;
            while (last.startsWith(ready + "-")) {
                last = Lines.line(in);
            }
            if (!last.startsWith(ready)) {
                throw new WrongAnswerException("unexpected greeting: " + last);
            }
            socket.getOutputStream().write(Lines.ascii("QUIT\r\n"));
            return greeting;
        }
    }
}
