package io.aplomb.monitoring.probe;

import io.aplomb.host.probe.DnsProbe;
import io.aplomb.host.probe.DnsProbe.Reply;
import io.aplomb.host.probe.Endpoint;
import io.aplomb.monitoring.probe.ParallelHostCheck.UnexpectedResponseException;
import io.aplomb.monitoring.probe.Probe.InvalidArgumentsException;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** DNS server monitors. */
final class NameServerProbes {

    private static final int PORT = 53;
    private static final int TYPE_A = 1;
    private static final int TYPE_SOA = 6;

    /** Messages for the first response codes (RFC 1035 section 4.1.1). */
    private static final String[] ERRORS = {"", "format error", "server failure", "no such name"};

    private NameServerProbes() {}

    /**
     * Creates {@code dns-query.monitor [-t seconds] [-n name]}, which checks that each host
     * resolves the name.
     */
    static Probe name(List<String> arguments) throws InvalidArgumentsException {
        ProbeArguments options = ProbeArguments.of(arguments, Set.of("t", "n", "p"), Set.of());
        int port = options.port("p", PORT);
        int timeoutMs = options.timeoutMs("t", 5);
        String name = options.text("n").orElse("mailhost");
        return hosts ->
                ParallelHostCheck.check(
                        hosts,
                        host -> {
                            query(Endpoint.of(host, port, timeoutMs), name, TYPE_A);
                            return name + " was found";
                        });
    }

    /**
     * Creates {@code dns.monitor -zone zone... -master server [-serial_threshold number] [-timeout
     * seconds]}, which checks that each host is authoritative for the zones and has the master's
     * serial number.
     */
    static Probe zones(List<String> arguments) throws InvalidArgumentsException {
        ProbeArguments options =
                ProbeArguments.of(
                        arguments,
                        Set.of("zone", "master", "serial_threshold", "timeout", "port"),
                        Set.of());
        List<String> zones = options.all("zone");
        String master = options.text("master").orElse("");
        if (zones.isEmpty() || master.isEmpty()) {
            throw new InvalidArgumentsException(
                    "specify a zone and its master, as in -zone example.org -master ns1;"
                            + " to check a single name, use dns-query.monitor -n");
        }
        int port = options.port("port", PORT);
        int timeoutMs = options.timeoutMs("timeout", 5);
        int serialThreshold = options.number("serial_threshold", 0);
        return hosts ->
                ParallelHostCheck.check(
                        hosts,
                        host -> {
                            for (String zone : zones) {
                                long newest =
                                        serial(
                                                query(
                                                        Endpoint.of(master, port, timeoutMs),
                                                        zone,
                                                        TYPE_SOA));
                                Reply reply =
                                        query(Endpoint.of(host, port, timeoutMs), zone, TYPE_SOA);
                                compare(zone, reply, newest, serialThreshold);
                            }
                            return String.join(" ", zones);
                        });
    }

    /** Returns a reply that has at least one answer. */
    private static Reply query(Endpoint server, String name, int type) throws IOException {
        Reply reply = DnsProbe.query(server, name, type);
        if (!reply.matchesQuery()) {
            throw new UnexpectedResponseException("response does not match the query");
        }
        int code = reply.code();
        if (code > 0) {
            String why = code < ERRORS.length ? ERRORS[code] : "error " + code;
            throw new UnexpectedResponseException("%s (%s)".formatted(why, name));
        }
        if (reply.answerCount() == 0) {
            throw new UnexpectedResponseException(
                    (type == TYPE_SOA ? "unknown zone %s" : "%s has no address").formatted(name));
        }
        return reply;
    }

    private static long serial(Reply reply) throws IOException {
        return reply.serial()
                .orElseThrow(() -> new UnexpectedResponseException("truncated response"));
    }

    private static void compare(String zone, Reply reply, long newest, int serialThreshold)
            throws IOException {
        long serial = serial(reply);
        if (!reply.authoritative()) {
            throw new UnexpectedResponseException("not authoritative for " + zone);
        }
        if (Math.abs(newest - serial) > serialThreshold) {
            throw new UnexpectedResponseException(
                    "%s: serial is %d, the master has %d".formatted(zone, serial, newest));
        }
    }
}
