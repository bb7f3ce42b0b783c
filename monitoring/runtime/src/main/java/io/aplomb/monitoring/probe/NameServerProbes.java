package io.aplomb.monitoring.probe;

import io.aplomb.monitoring.probe.DnsQuestion.Reply;
import io.aplomb.monitoring.probe.EachHost.WrongAnswerException;
import io.aplomb.monitoring.probe.Probe.WordsException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;

/** DNS server monitors. */
final class NameServerProbes {

    private NameServerProbes() {}

    /** Creates {@code dns-query.monitor [-t seconds] [-n name]}, which checks that each host resolves the name. */
    static Probe name(List<String> words) throws WordsException {
        Words read = Words.of(words, Set.of("t", "n", "p"), Set.of());
        int port = read.port("p", DnsQuestion.PORT);
        int timeoutMs = read.timeoutMs("t", 5);
        String name = read.text("n").orElse("mailhost");
        return hosts ->
                EachHost.ask(
                        hosts,
                        host -> {
                            Reply _ =
                                    new DnsQuestion(name, DnsQuestion.ADDRESS)
                                            .ask(new InetSocketAddress(host, port), timeoutMs);
                            return name + " was found";
                        });
    }

    /** Creates {@code dns.monitor -zone zone... -master server [-serial_threshold number] [-timeout seconds]}, which checks that each host is authoritative for the zones and has the master's serial number. */
    static Probe zones(List<String> words) throws WordsException {
        Words read =
                Words.of(
                        words,
                        Set.of("zone", "master", "serial_threshold", "timeout", "port"),
                        Set.of());
        List<String> zones = read.all("zone");
        String master = read.text("master").orElse("");
        if (zones.isEmpty() || master.isEmpty()) {
            throw new WordsException(
                    "specify a zone and its master, as in -zone example.org -master ns1;"
 + " to check a single name, use dns-query.monitor -n");
        }
        int port = read.port("port", DnsQuestion.PORT);
        int timeoutMs = read.timeoutMs("timeout", 5);
        int behind = read.number("serial_threshold", 0);
        return hosts ->
                EachHost.ask(
                        hosts,
                        host -> {
                            for (String zone : zones) {
                                DnsQuestion question = new DnsQuestion(zone, DnsQuestion.ZONE);
                                long newest =
                                        question.ask(new InetSocketAddress(master, port), timeoutMs)
                                                .serial();
                                Reply reply =
                                        question.ask(new InetSocketAddress(host, port), timeoutMs);
                                compare(zone, reply, newest, behind);
                            }
                            return String.join(" ", zones);
                        });
    }

    private static void compare(String zone, Reply reply, long newest, int behind)
            throws IOException {
        if (!reply.authoritative()) {
            throw new WrongAnswerException("not authoritative for " + zone);
        }
        if (Math.abs(newest - reply.serial()) > behind) {
            throw new WrongAnswerException(
                    "%s: serial is %d, the master has %d".formatted(zone, reply.serial(), newest));
        }
    }
}
