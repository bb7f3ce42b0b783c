package io.aplomb.monitoring.probe;

import io.aplomb.monitoring.probe.DnsProbeQuery.Reply;
import io.aplomb.monitoring.probe.ParallelHostCheck.UnexpectedResponseException;
import io.aplomb.monitoring.probe.Probe.InvalidArgumentsException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;

/** DNS server monitors. */
final class NameServerProbes {

    private NameServerProbes() {}

    /**
     * Creates {@code dns-query.monitor [-t seconds] [-n name]}, which checks that each host
     * resolves the name.
     */
    static Probe name(List<String> arguments) throws InvalidArgumentsException {
        ProbeArguments options = ProbeArguments.of(arguments, Set.of("t", "n", "p"), Set.of());
        int port = options.port("p", DnsProbeQuery.PORT);
        int timeoutMs = options.timeoutMs("t", 5);
        String name = options.text("n").orElse("mailhost");
        return hosts ->
                ParallelHostCheck.check(
                        hosts,
                        host -> {
                            Reply _ =
                                    new DnsProbeQuery(name, DnsProbeQuery.ADDRESS)
                                            .send(new InetSocketAddress(host, port), timeoutMs);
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
        int port = options.port("port", DnsProbeQuery.PORT);
        int timeoutMs = options.timeoutMs("timeout", 5);
        int serialThreshold = options.number("serial_threshold", 0);
        return hosts ->
                ParallelHostCheck.check(
                        hosts,
                        host -> {
                            for (String zone : zones) {
                                DnsProbeQuery query = new DnsProbeQuery(zone, DnsProbeQuery.ZONE);
                                long newest =
                                        query.send(new InetSocketAddress(master, port), timeoutMs)
                                                .serial();
                                Reply reply =
                                        query.send(new InetSocketAddress(host, port), timeoutMs);
                                compare(zone, reply, newest, serialThreshold);
                            }
                            return String.join(" ", zones);
                        });
    }

    private static void compare(String zone, Reply reply, long newest, int serialThreshold)
            throws IOException {
        if (!reply.authoritative()) {
            throw new UnexpectedResponseException("not authoritative for " + zone);
        }
        if (Math.abs(newest - reply.serial()) > serialThreshold) {
            throw new UnexpectedResponseException(
                    "%s: serial is %d, the master has %d".formatted(zone, reply.serial(), newest));
        }
    }
}
