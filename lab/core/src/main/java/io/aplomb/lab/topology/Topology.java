package io.aplomb.lab.topology;

import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import io.aplomb.lab.topology.MachinePlan.ServicePlan;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * What a lab is made of. docs/lab.md describes the file.
 *
 * @param name of the lab, where nobody gives it another one
 * @param about one line for people; may be empty
 * @param domain behind each machine's name in the machines' {@code /etc/hosts}; may be empty
 * @param networks by name, in the order of their interfaces: eth0, eth1 and so on
 * @param hosts further names that all machines know, of virtual addresses for instance
 * @param leftOut what the platform has and this lab does not
 */
public record Topology(
        String name,
        String about,
        String domain,
        Map<String, IpNetwork> networks,
        List<MachinePlan> machines,
        Map<String, IpAddress> hosts,
        List<LeftOut> leftOut) {

    /** Copies what it is given, in its order. */
    public Topology {
        networks = new LinkedHashMap<>(networks);
        machines = List.copyOf(machines);
        hosts = new LinkedHashMap<>(hosts);
        leftOut = List.copyOf(leftOut);
    }

    /** Whether a lab or a machine may be called so. */
    public static boolean isName(String text) {
        return TopologyReader.NAME.matcher(text).matches();
    }

    /** The same with those services only. */
    public Topology withServices(Predicate<ServicePlan> wanted) {
        return new Topology(
                name,
                about,
                domain,
                networks,
                machines.stream().map(machine -> machine.withServices(wanted)).toList(),
                hosts,
                leftOut);
    }

    /** A part that is not there, and why: told to whoever asks how the lab stands. */
    public record LeftOut(String part, String reason) {}

    /** The {@code /etc/hosts} of all machines. */
    public String hostsFile() {
        StringBuilder file = new StringBuilder("127.0.0.1 localhost\n::1 localhost\n");
        for (MachinePlan machine : machines) {
            String names =
                    domain.isEmpty()
                            ? machine.name()
                            : machine.name() + "." + domain + " " + machine.name();
            machine.addresses().values().stream()
                    .limit(1)
                    .forEach(address -> file.append(address).append(' ').append(names + "\n"));
        }
        hosts.forEach((name, address) -> file.append(address).append(' ').append(name + "\n"));
        return file.toString();
    }
}
