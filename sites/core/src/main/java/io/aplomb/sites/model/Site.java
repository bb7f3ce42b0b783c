package io.aplomb.sites.model;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A cluster, with the members that can run resources. Immutable.
 *
 * @param name the name of the cluster
 */
public record Site(String name, List<Machine> machines) {

    /** Copies the list, in the order of the names. */
    public Site {
        machines = machines.stream().sorted(Comparator.comparing(Machine::name)).toList();
    }

    /** Returns the machine with a name. */
    public Optional<Machine> find(String machine) {
        return machines.stream().filter(each -> each.name().equals(machine)).findFirst();
    }

    /** Returns whether one of the machines has a certificate. */
    public boolean has(String fingerprint) {
        return machines.stream().anyMatch(each -> each.fingerprint().equals(fingerprint));
    }
}
