package io.aplomb.lab.topology;

import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import io.aplomb.lab.topology.MachinePlan.ServicePlan;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The definition of a lab; docs/getting-started/lab.md describes the file format.
 *
 * @param name the default name of the lab
 * @param about a one-line description; may be empty
 * @param domain the suffix of the machine names in {@code /etc/hosts}; may be empty
 * @param networks the networks by name, in interface order: eth0, eth1 and so on
 * @param hosts additional host names known to all machines, such as those of virtual IPs
 * @param leftOut the parts of the real platform that this lab omits
 */
public record Topology(
        String name,
        String about,
        String domain,
        Map<String, IpNetwork> networks,
        List<MachinePlan> machines,
        Map<String, IpAddress> hosts,
        List<LeftOut> leftOut) {

    public Topology {
        networks = new LinkedHashMap<>(networks);
        machines = List.copyOf(machines);
        hosts = new LinkedHashMap<>(hosts);
        leftOut = List.copyOf(leftOut);
    }

    /** Returns whether the text is a valid lab or machine name. */
    public static boolean isName(String text) {
        return TopologyReader.NAME.matcher(text).matches();
    }

    /** Returns a copy with only the matching services. */
    public Topology withServices(Predicate<ServicePlan> filter) {
        return new Topology(
                name,
                about,
                domain,
                networks,
                machines.stream().map(machine -> machine.withServices(filter)).toList(),
                hosts,
                leftOut);
    }

    /** An omitted part and the reason, shown in the lab's status. */
    public record LeftOut(String part, String reason) {}

    /** Returns the {@code /etc/hosts} content for all machines. */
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
