package io.aplomb.doctor.check;

import io.aplomb.base.net.IpAddress;
import io.aplomb.doctor.facts.ClusterFile;
import io.aplomb.doctor.facts.Configurations;
import io.aplomb.doctor.facts.LocalAddress;
import io.aplomb.doctor.facts.MachineFacts;
import io.aplomb.doctor.facts.ProxyFile;
import io.aplomb.doctor.facts.ReceivedAdvert;
import io.aplomb.doctor.facts.RouterFile;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Runs all checks and sorts the results, most severe first. */
public final class CheckRunner {
    private CheckRunner() {}

    /**
     * Checks a machine.
     *
     * @param french whether messages that come from other Aplomb components are in French
     */
    public static List<DetectedProblem> of(
            MachineFacts machine, OffsetDateTime now, boolean french) {
        Configurations configs = machine.configurations();
        String name = machine.card().machine();
        List<DetectedProblem> found = new ArrayList<>();
        found.addAll(MachineChecks.clock(machine.clock()));
        found.addAll(MachineChecks.memory(machine.memory(), machine.programs()));
        found.addAll(MachineChecks.disks(machine.disks()));
        found.addAll(MachineChecks.processes(machine.programs()));
        found.addAll(MachineChecks.surroundings(machine.surroundings(), machine.programs()));
        found.addAll(NetworkChecks.addresses(configs, machine.addresses(), machine.kernel()));
        found.addAll(NetworkChecks.routing(machine.addresses(), machine.kernel()));
        found.addAll(
                NetworkChecks.capacity(configs.proxies(), machine.programs(), machine.kernel()));
        found.addAll(
                NetworkChecks.ports(configs.proxies(), machine.listeners(), machine.programs()));
        found.addAll(NetworkChecks.firewall(machine.firewall(), RequiredPorts.of(configs, name)));
        found.addAll(NetworkChecks.names(name, machine.lookups(), !configs.members().isEmpty()));
        found.addAll(CertificateChecks.of(machine.certificates(), now.toInstant().toEpochMilli()));
        found.addAll(AdvertChecks.of(configs.routers(), machine.heard()));
        found.addAll(configurations(configs, machine.addresses(), machine.heard(), now, french));
        return sorted(found);
    }

    /** Checks configurations alone, independently of any machine. */
    public static List<DetectedProblem> of(
            Configurations configs, OffsetDateTime now, boolean french) {
        return sorted(configurations(configs, List.of(), List.of(), now, french));
    }

    private static List<DetectedProblem> configurations(
            Configurations configs,
            List<LocalAddress> local,
            List<ReceivedAdvert> adverts,
            OffsetDateTime now,
            boolean french) {
        List<DetectedProblem> found = new ArrayList<>();
        Set<IpAddress> shareable = new HashSet<>(VirtualAddresses.of(configs));
        local.forEach(each -> shareable.add(each.address()));
        for (ProxyFile file : configs.proxies()) {
            found.addAll(ConfigurationChecks.proxy(file));
            found.addAll(ConfigurationChecks.listeners(file, shareable));
        }
        for (RouterFile file : configs.routers()) {
            found.addAll(ConfigurationChecks.routers(file));
        }
        configs.auxiliary().forEach(file -> found.addAll(AuxiliaryChecks.of(file)));
        found.addAll(WeightChecks.of(configs.routers(), adverts, french));
        for (ClusterFile cluster : configs.clusters()) {
            found.addAll(ClusterChecks.of(cluster, now));
        }
        return found;
    }

    /** Sorts by severity. The sort is stable. */
    private static List<DetectedProblem> sorted(List<DetectedProblem> found) {
        return found.stream().sorted(Comparator.comparing(DetectedProblem::severity)).toList();
    }
}
