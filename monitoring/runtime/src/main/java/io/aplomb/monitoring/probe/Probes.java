package io.aplomb.monitoring.probe;

import static io.aplomb.monitoring.probe.NetworkProbes.greeting;

import io.aplomb.monitoring.probe.Probe.InvalidArgumentsException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Registry of the built-in monitors. */
public final class Probes {

    private static final Map<String, Factory> ALL =
            new TreeMap<>(
                    Map.ofEntries(
                            Map.entry("fping.monitor", NetworkProbes::fping),
                            Map.entry("ping.monitor", NetworkProbes::ping),
                            Map.entry("tcp.monitor", NetworkProbes::tcp),
                            Map.entry("smtp.monitor", arguments -> greeting(arguments, 25, "220")),
                            Map.entry("ftp.monitor", arguments -> greeting(arguments, 21, "220")),
                            Map.entry("pop3.monitor", arguments -> greeting(arguments, 110, "+OK")),
                            Map.entry("dns.monitor", NameServerProbes::zones),
                            Map.entry("dns-query.monitor", NameServerProbes::name),
                            Map.entry(
                                    "http.monitor", arguments -> WebProbes.http(arguments, false)),
                            Map.entry(
                                    "https.monitor", arguments -> WebProbes.http(arguments, true)),
                            Map.entry("sslcert.monitor", WebProbes::certificate),
                            Map.entry("ldap.monitor", LdapProbe::of),
                            Map.entry("msql-mysql.monitor", DatabaseProbes::mysql),
                            Map.entry("mysql.monitor", DatabaseProbes::mysql),
                            Map.entry("postgresql.monitor", DatabaseProbes::postgresql),
                            Map.entry("freespace.monitor", DiskProbe::of),
                            Map.entry("loadavg.monitor", MachineProbes::load),
                            Map.entry("memory.monitor", MachineProbes::memory),
                            Map.entry("linux-temp.monitor", MachineProbes::temperature),
                            Map.entry("softraid.monitor", HardwareProbes::raid),
                            Map.entry("bond.monitor", HardwareProbes::bonds),
                            Map.entry("multipath.monitor", HardwareProbes::multipath),
                            Map.entry("smart.monitor", HardwareProbes::smart),
                            Map.entry(
                                    "sensors.monitor",
                                    arguments ->
                                            HardwareProbes.sensors(
                                                    arguments, MachineProbes.SENSORS)),
                            Map.entry("ups.monitor", UpsProbe::new),
                            Map.entry("ps.monitor", MachineProbes::processes)));

    private Probes() {}

    @FunctionalInterface
    private interface Factory {
        Probe of(List<String> arguments) throws InvalidArgumentsException;
    }

    /** Returns their names in alphabetical order. */
    public static Set<String> names() {
        return ALL.keySet();
    }

    /**
     * Creates the named monitor, or returns empty if there is none.
     *
     * @throws InvalidArgumentsException if the arguments are invalid
     */
    public static Optional<Probe> of(String name, List<String> arguments)
            throws InvalidArgumentsException {
        Factory factory = ALL.get(name);
        return factory == null ? Optional.empty() : Optional.of(factory.of(arguments));
    }
}
