package io.aplomb.doctor.check;

import io.aplomb.doctor.facts.ClusterFile;
import io.aplomb.doctor.facts.Configurations;
import io.aplomb.doctor.facts.HeardAdvert;
import io.aplomb.doctor.facts.MachineFacts;
import io.aplomb.doctor.facts.ProxyFile;
import io.aplomb.doctor.facts.RouterFile;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Runs all checks and sorts the results, most severe first. */
public final class Examination {
    private Examination() {}

    /** Checks a machine. @param french whether messages that come from other Aplomb components are in French */
    public static List<Found> of(MachineFacts machine, OffsetDateTime now, boolean french) {
        Configurations wanted = machine.configurations();
        String name = machine.card().machine();
        List<Found> found = new ArrayList<>();
        found.addAll(MachineChecks.clock(machine.clock()));
        found.addAll(MachineChecks.memory(machine.memory(), machine.programs()));
        found.addAll(MachineChecks.disks(machine.disks()));
        found.addAll(MachineChecks.processes(machine.programs()));
        found.addAll(MachineChecks.surroundings(machine.surroundings(), machine.programs()));
        found.addAll(NetworkChecks.addresses(wanted, machine.addresses(), machine.kernel()));
        found.addAll(NetworkChecks.routing(machine.addresses(), machine.kernel()));
        found.addAll(
                NetworkChecks.capacity(wanted.proxies(), machine.programs(), machine.kernel()));
        found.addAll(
                NetworkChecks.ports(wanted.proxies(), machine.listeners(), machine.programs()));
        found.addAll(NetworkChecks.firewall(machine.firewall(), Openings.of(wanted, name)));
        found.addAll(NetworkChecks.names(name, machine.lookups(), !wanted.members().isEmpty()));
        found.addAll(CertificateChecks.of(machine.certificates(), now.toInstant().toEpochMilli()));
        found.addAll(AdvertChecks.of(wanted.routers(), machine.heard()));
        found.addAll(configurations(wanted, machine.heard(), now, french));
        return sorted(found);
    }

    /** Checks configurations alone, independently of any machine. */
    public static List<Found> of(Configurations wanted, OffsetDateTime now, boolean french) {
        return sorted(configurations(wanted, List.of(), now, french));
    }

    private static List<Found> configurations(
            Configurations wanted, List<HeardAdvert> heard, OffsetDateTime now, boolean french) {
        List<Found> found = new ArrayList<>();
        for (ProxyFile file : wanted.proxies()) {
            found.addAll(ConfigurationChecks.proxy(file));
        }
        for (RouterFile file : wanted.routers()) {
            found.addAll(ConfigurationChecks.routers(file));
        }
        found.addAll(WeightChecks.of(wanted.routers(), heard, french));
        for (ClusterFile cluster : wanted.clusters()) {
            found.addAll(ClusterChecks.of(cluster, now));
        }
        return found;
    }

    /** Sorts by severity. The sort is stable. */
    private static List<Found> sorted(List<Found> found) {
        return found.stream().sorted(Comparator.comparing(Found::severity)).toList();
    }
}
