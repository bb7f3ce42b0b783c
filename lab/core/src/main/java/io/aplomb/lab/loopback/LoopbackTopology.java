package io.aplomb.lab.loopback;

import io.aplomb.base.net.IpAddress;
import io.aplomb.lab.topology.MachinePlan;
import io.aplomb.lab.topology.MachinePlan.Endpoint;
import io.aplomb.lab.topology.MachinePlan.PublishedPort;
import io.aplomb.lab.topology.MachinePlan.Runs;
import io.aplomb.lab.topology.MachinePlan.ServicePlan;
import io.aplomb.lab.topology.Topology;
import io.aplomb.lab.topology.Topology.LeftOut;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What becomes of a topology where machines have no networks of their own. Pure. */
public final class LoopbackTopology {
    private final Topology written;
    private final LoopbackMap map;

    public LoopbackTopology(Topology written, LoopbackMap map) {
        this.written = written;
        this.map = map;
    }

    /**
     * The same with the addresses that stand for its own; what cannot be is left out.
     *
     * @param reason why there are no networks, for people
     */
    public Topology adapted(String reason) {
        Map<String, IpAddress> hosts = new LinkedHashMap<>();
        written.hosts().forEach((name, address) -> hosts.put(name, map.address(address)));
        List<LeftOut> leftOut = new ArrayList<>();
        leftOut.add(new LeftOut("networks, and so slow, and cuts between two machines", reason));
        leftOut.addAll(servicesLeftOut());
        leftOut.addAll(written.leftOut());
        return new Topology(
                written.name(),
                written.about(),
                written.domain(),
                written.networks(),
                written.machines().stream().map(this::adapted).toList(),
                hosts,
                leftOut);
    }

    private MachinePlan adapted(MachinePlan machine) {
        Map<String, IpAddress> addresses = new LinkedHashMap<>();
        machine.addresses()
                .forEach((network, address) -> addresses.put(network, map.address(address)));
        return new MachinePlan(
                machine.name(),
                machine.about(),
                addresses,
                machine.files(),
                machine.aplombAs(),
                machine.services().stream()
                        .filter(service -> service.runs() != Runs.ON_NETWORKS)
                        .map(this::adapted)
                        .toList(),
                machine.published().stream()
                        .map(
                                port ->
                                        new PublishedPort(
                                                port.port(),
                                                map.endpoint(port.target()),
                                                port.tls()))
                        .toList());
    }

    private ServicePlan adapted(ServicePlan service) {
        return new ServicePlan(
                service.name(),
                service.command(),
                service.once(),
                service.ready().map(map::endpoint),
                service.runs());
    }

    private List<LeftOut> servicesLeftOut() {
        Map<String, List<String>> machines = new LinkedHashMap<>();
        for (MachinePlan machine : written.machines()) {
            for (ServicePlan service : machine.services()) {
                if (service.runs() == Runs.ON_NETWORKS) {
                    machines.computeIfAbsent(service.name(), _ -> new ArrayList<>())
                            .add(machine.name() + "/" + service.name());
                }
            }
        }
        return machines.values().stream()
                .map(names -> new LeftOut(String.join(", ", names), "needs a network of its own"))
                .toList();
    }

    /**
     * An address that services which are left out would have brought to one of their machines: the
     * lab does it for them.
     *
     * @param machines that may have it, the best one first: their addresses by their names
     */
    public record Shared(IpAddress address, Set<Integer> ports, Map<String, IpAddress> machines) {

        /** Keeps copies, in their order. */
        public Shared {
            ports = new LinkedHashSet<>(ports);
            machines = new LinkedHashMap<>(machines);
        }
    }

    /** All addresses that machines would have shared. */
    public List<Shared> shared() {
        Map<IpAddress, Map<String, IpAddress>> candidates = new LinkedHashMap<>();
        Map<IpAddress, Set<Integer>> ports = new LinkedHashMap<>();
        for (MachinePlan machine : written.machines()) {
            for (ServicePlan service : machine.services()) {
                service.ready().ifPresent(ready -> notePort(ready, ports));
                if (service.runs() == Runs.ON_NETWORKS && !machine.addresses().isEmpty()) {
                    service.ready()
                            .flatMap(Endpoint::address)
                            .ifPresent(
                                    address ->
                                            candidates
                                                    .computeIfAbsent(
                                                            address, _ -> new LinkedHashMap<>())
                                                    .put(machine.name(), first(machine)));
                }
            }
            machine.published().forEach(published -> notePort(published.target(), ports));
        }
        return candidates.entrySet().stream()
                .map(
                        each ->
                                new Shared(
                                        map.address(each.getKey()),
                                        ports.getOrDefault(each.getKey(), Set.of()),
                                        each.getValue()))
                .toList();
    }

    private IpAddress first(MachinePlan machine) {
        return map.address(machine.addresses().values().iterator().next());
    }

    private void notePort(Endpoint endpoint, Map<IpAddress, Set<Integer>> ports) {
        endpoint.address()
                .ifPresent(
                        address ->
                                ports.computeIfAbsent(address, _ -> new LinkedHashSet<>())
                                        .add(map.port(endpoint.port())));
    }
}
