package io.aplomb.platform.model;

import io.aplomb.base.net.IpAddress;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The platform at one site, which is one cluster.
 *
 * @param name the name of the cluster
 * @param machines the addresses by machine, in the order of the file
 * @param witness the machine that votes and runs nothing
 * @param timing the cluster's timing profile
 * @param randomSecrets the applications' secrets whose values are generated, and not asked for
 * @param link the relation to the other site, if there is one
 * @param staging its limits, if it is a staging platform
 */
public record Platform(
        String name,
        Map<String, IpAddress> machines,
        Optional<String> witness,
        String timing,
        Entry entry,
        List<Application> applications,
        Optional<Database> database,
        List<Valkey> valkeys,
        Optional<SharedFiles> files,
        Optional<Backups> backups,
        Alerts alerts,
        Optional<LogServer> logServer,
        NetworkAccess network,
        List<String> randomSecrets,
        Optional<SiteLink> link,
        Optional<Isolation> staging) {
    /** The port on which each node serves the metrics of the whole site. */
    public static final int METRICS_PORT = 8405;

    /** Copies the collections. */
    public Platform {
        machines = Collections.unmodifiableMap(new LinkedHashMap<>(machines));
        applications = List.copyOf(applications);
        valkeys = List.copyOf(valkeys);
        randomSecrets = List.copyOf(randomSecrets);
    }

    /** Returns the address of a machine of this site. */
    public IpAddress address(String machine) {
        return Objects.requireNonNull(machines.get(machine), machine);
    }

    /** Returns the machines other than the witness. */
    public List<String> nodes() {
        return machines.keySet().stream()
                .filter(each -> !witness.equals(Optional.of(each)))
                .toList();
    }

    /** Returns the ports of each load balancer, including those that it forwards as TCP. */
    public List<Integer> entryPorts() {
        return Stream.concat(
                        entry.ports().stream(),
                        applications.stream()
                                .flatMap(application -> application.tcp().stream())
                                .map(Application.TcpPort::entryPort))
                .toList();
    }

    /** Returns the machines that run an application. */
    public List<String> applicationMachines() {
        return applications.stream().flatMap(each -> each.on().stream()).distinct().toList();
    }

    /**
     * Returns the applications' first databases, other than the one that the replica set begins
     * with.
     */
    public List<String> otherDatabases() {
        return applications.stream()
                .flatMap(each -> each.database().stream())
                .filter(each -> !each.equals(database.orElseThrow().name()))
                .distinct()
                .toList();
    }

    /** Returns the databases of all applications, or else the platform's own if it has one. */
    public List<String> databases() {
        List<String> used =
                applications.stream()
                        .flatMap(each -> each.databases().stream())
                        .distinct()
                        .toList();
        return used.isEmpty() ? database.map(Database::name).stream().toList() : used;
    }

    /**
     * Returns whether each node keeps the platform file with its local files, for the backups or
     * for the other site.
     */
    public boolean keepsFile() {
        return backups.isPresent() || link.isPresent();
    }

    /** Returns whether it has a database, Valkey or shared files. */
    public boolean hasData() {
        return database.isPresent() || files.isPresent() || !valkeys.isEmpty();
    }

    /** Returns whether this is the recovery site. */
    public boolean isRecoverySite() {
        return link.filter(each -> !each.main()).isPresent();
    }

    /**
     * Returns the platform as a lab runs it. Its machines have one disk each, and nothing outside
     * the lab can be reached, so there are no DNS updates and no provider. Without systemd, there
     * are no limits.
     *
     * @param kept the parts that use the lab's repository or receiver; the others are left out
     */
    public Platform inLab(Set<LabPart> kept) {
        return new Platform(
                name,
                machines,
                witness,
                timing,
                entry.inLab(),
                applications.stream().map(Application::unlimited).toList(),
                database.map(Database::inLab),
                valkeys,
                files.map(SharedFiles::onRootDisk),
                kept.contains(LabPart.BACKUPS) ? backups.map(Backups::inLab) : Optional.empty(),
                kept.contains(LabPart.ALERTS) ? alerts.inLab() : Alerts.NONE,
                logServer.filter(LogServer::isInLab),
                network,
                randomSecrets,
                link.map(each ->
                        new SiteLink(each.main(), each.peer(), each.peerAddress(), Map.of())),
                staging);
    }

    /** Returns the application of a name. */
    public Optional<Application> application(String wanted) {
        return applications.stream()
                .filter(application -> application.name().equals(wanted))
                .findFirst();
    }

    /** Returns a copy in which an application replaces the one of its name. */
    public Platform with(Application changed) {
        return new Platform(
                name,
                machines,
                witness,
                timing,
                entry,
                applications.stream()
                        .map(known -> known.name().equals(changed.name()) ? changed : known)
                        .toList(),
                database,
                valkeys,
                files,
                backups,
                alerts,
                logServer,
                network,
                randomSecrets,
                link,
                staging);
    }
}
