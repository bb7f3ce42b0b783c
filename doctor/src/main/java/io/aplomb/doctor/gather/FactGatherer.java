package io.aplomb.doctor.gather;

import io.aplomb.api.platform.DatabaseStatus;
import io.aplomb.balancer.model.AcmeCertificate;
import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.model.RouteName;
import io.aplomb.balancer.tls.CertificateReview;
import io.aplomb.base.net.InternalPort;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.node.NodeFiles;
import io.aplomb.doctor.facts.CertificateFile;
import io.aplomb.doctor.facts.ClusterFile;
import io.aplomb.doctor.facts.Configurations;
import io.aplomb.doctor.facts.Disk;
import io.aplomb.doctor.facts.Firewall;
import io.aplomb.doctor.facts.LocalAddress;
import io.aplomb.doctor.facts.Lookup;
import io.aplomb.doctor.facts.MachineFacts;
import io.aplomb.doctor.facts.NodeSummary;
import io.aplomb.doctor.facts.ProcessInfo;
import io.aplomb.doctor.facts.ProxyFile;
import io.aplomb.doctor.facts.ReceivedAdvert;
import io.aplomb.doctor.facts.RouterFile;
import io.aplomb.host.control.ProcessRegistry;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.rpc.Json;
import io.aplomb.linux.UserDatabase;
import io.aplomb.vip.model.Instance;
import io.aplomb.vip.model.VrrpConfig;
import io.aplomb.vip.node.AdvertSniffer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Collects the facts about this machine. This takes several seconds, because it waits for VRRP
 * adverts.
 */
public final class FactGatherer {
    private static final Path LOGS = Path.of("/var/log");

    /** The longest wait for adverts; routers with longer intervals may be missed. */
    private static final long LONGEST_ADVERT_NS = 3_000_000_000L;

    private final String machine;
    private final String version;
    private final Path state;

    /**
     * @param machine the machine's name in the cluster
     * @param version the Aplomb version
     * @param state the state directory of the cluster daemon
     */
    public FactGatherer(String machine, String version, Path state) {
        this.machine = machine;
        this.version = version;
        this.state = state;
    }

    /** A query that may fail for lack of permission. */
    private interface Query<T> {
        T run() throws IOException;
    }

    /** Runs a query, or returns the fallback if it fails; what cannot be read is not examined. */
    private static <T> T orElse(Query<T> query, T fallback) {
        try {
            return query.run();
        } catch (IOException inaccessible) {
            return fallback;
        }
    }

    /**
     * Collects all facts visible to this user.
     *
     * @param cib the CIB of the local cluster; empty if there is none
     */
    public MachineFacts gather(Optional<Element> cib, List<DatabaseStatus> databases) {
        long startNs = System.nanoTime();
        List<ProcessInfo> programs = orElse(ProgramTable::read, List.of());
        List<LocalAddress> addresses = orElse(LocalFacts::addresses, List.of());
        Configurations configurations =
                configurations(programs, orElse(this::members, List.of()), cib, databases);
        List<ReceivedAdvert> received = receiveAdverts(configurations);
        List<Lookup> lookups = lookups(configurations);
        return new MachineFacts(
                summary(startNs, configurations, lookups),
                LocalFacts.clock(),
                LocalFacts.kernel(addresses),
                LocalFacts.memory(),
                LocalFacts.surroundings(),
                disks(),
                programs,
                ListenerTable.read(),
                addresses,
                lookups,
                certificates(configurations),
                received,
                orElse(RunningFirewall::read, new Firewall("", List.of())),
                configurations);
    }

    /**
     * Collects the facts from which the operating system settings are derived. Omits the slow ones:
     * adverts, name lookups, certificates and disks.
     *
     * @throws IOException if anything cannot be read, since an unknown requirement would be
     *     mistaken for an absent one
     */
    public MachineFacts gatherForChanges(Optional<Element> cib, List<DatabaseStatus> databases)
            throws IOException {
        if (Files.isDirectory(state) && !Files.isReadable(state)) {
            throw new IOException("cannot read " + state + " as this user");
        }
        List<ProcessInfo> programs = ProgramTable.read();
        List<LocalAddress> addresses = LocalFacts.addresses();
        List<Member> members = members();
        if (cib.isEmpty() && !members.isEmpty()) {
            throw new IOException(
                    "this machine belongs to a cluster, but its daemon does not respond:"
                            + " see 'aplomb cluster status'");
        }
        Configurations configurations = configurations(programs, members, cib, databases);
        ConfigurationReader.requireAll(configurations);
        return new MachineFacts(
                summary(System.nanoTime(), configurations, List.of()),
                LocalFacts.clock(),
                LocalFacts.kernel(addresses),
                LocalFacts.memory(),
                LocalFacts.surroundings(),
                List.of(),
                programs,
                List.of(),
                addresses,
                List.of(),
                List.of(),
                List.of(),
                RunningFirewall.read(),
                configurations);
    }

    private Configurations configurations(
            List<ProcessInfo> programs,
            List<Member> members,
            Optional<Element> cib,
            List<DatabaseStatus> databases) {
        Configurations read = ConfigurationReader.ofMachine(machine, true).readActive(programs);
        List<String> voters = members.stream().filter(Member::votes).map(Member::name).toList();
        List<ClusterFile> clusters =
                cib.map(each -> List.of(new ClusterFile("cluster", voters, each, List.of())))
                        .orElse(List.of());
        List<ProcessRegistry.Entry> running =
                ProcessRegistry.entries(System.getenv()).stream()
                        .filter(ProcessRegistry.Entry::isRunningHere)
                        .toList();
        return new Configurations(
                read.proxies(),
                read.routers(),
                clusters,
                members,
                databases,
                AuxiliaryReader.ofMachine(Path.of("/"), running),
                orElse(this::internalPorts, List.of()));
    }

    private List<InternalPort> internalPorts() throws IOException {
        record Saved(List<InternalPort> ports) {}
        Path file = new StateDirectory(state).network();
        return Files.exists(file)
                ? Json.read(Files.readString(file), Saved.class).ports()
                : List.of();
    }

    private List<Member> members() throws IOException {
        return new NodeFiles(state).membership().map(each -> each.members()).orElse(List.of());
    }

    private NodeSummary summary(long startNs, Configurations configurations, List<Lookup> lookups) {
        Set<String> nodes = new LinkedHashSet<>();
        configurations.members().forEach(member -> nodes.add(member.name()));
        return new NodeSummary(
                machine,
                version,
                System.currentTimeMillis(),
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs),
                ZoneId.systemDefault().getId(),
                lookups.stream().filter(each -> nodes.contains(each.name())).toList());
    }

    private List<Disk> disks() {
        List<Disk> disks = new ArrayList<>();
        for (Path directory : List.of(state, LOGS)) {
            try {
                disks.add(LocalFacts.disk(directory, directory.equals(state)));
            } catch (IOException inaccessible) {
                // Skip a file system that cannot be examined.
            }
        }
        return disks;
    }

    private List<Lookup> lookups(Configurations configurations) {
        Set<String> names = new LinkedHashSet<>();
        names.add(machine);
        configurations.members().stream()
                .filter(member -> member.addresses().contains(member.name()))
                .forEach(member -> names.add(member.name()));
        for (ProxyFile file : configurations.proxies()) {
            if (file.config() != null) {
                names.addAll(hosts(file.config()));
            }
        }
        // The name of a member that is reached by its address need not resolve.
        return Stream.concat(names.stream(), configurations.members().stream().map(Member::name))
                .distinct()
                .map(LocalFacts::lookup)
                .filter(lookup -> names.contains(lookup.name()) || !lookup.addresses().isEmpty())
                .toList();
    }

    private static List<String> hosts(ProxyConfig config) {
        return config.proxies().stream()
                .map(Proxy::backend)
                .filter(Objects::nonNull)
                .flatMap(backend -> backend.servers().stream())
                .filter(server -> server.endpoint() instanceof EndpointSpec.Host)
                .map(server -> ((EndpointSpec.Host) server.endpoint()).name())
                .filter(name -> RouteName.of(name) == null)
                .toList();
    }

    private static List<CertificateFile> certificates(Configurations configurations) {
        List<CertificateFile> certificates = new ArrayList<>();
        Set<String> known = new LinkedHashSet<>();
        for (ProxyFile file : configurations.proxies()) {
            ProxyConfig config = file.config();
            if (config == null) {
                continue;
            }
            // The status reports a certificate that has not been issued, with the reason.
            config.acmeCertificates().stream()
                    .map(AcmeCertificate::file)
                    .filter(path -> Files.notExists(Path.of(path)))
                    .forEach(known::add);
            String named = config.global().process().user();
            String user = named == null ? "" : named;
            for (Proxy proxy : config.proxies()) {
                for (Bind bind :
                        proxy.frontend() == null ? List.<Bind>of() : proxy.frontend().binds()) {
                    if (bind.tls() != null) {
                        CertificateReview.of(bind.tls(), config.global().tls().search()).stream()
                                .filter(each -> known.add(each.file()))
                                .forEach(each -> certificates.add(certificate(each, user)));
                    }
                }
            }
        }
        return certificates;
    }

    private static CertificateFile certificate(CertificateReview review, String user) {
        return new CertificateFile(
                review.file(),
                review.error(),
                review.fromMs(),
                review.untilMs(),
                review.names(),
                review.chainComplete(),
                review.keyMatches(),
                user,
                user.isEmpty() || canRead(user, Path.of(review.file())));
    }

    private static boolean canRead(String user, Path file) {
        Optional<UserDatabase.User> account = UserDatabase.user(user);
        try {
            return account.isEmpty() || FilePermissions.canRead(account.get(), file);
        } catch (IOException inaccessible) {
            return true;
        }
    }

    private static List<ReceivedAdvert> receiveAdverts(Configurations configurations) {
        List<ReceivedAdvert> received = new ArrayList<>();
        for (RouterFile file : configurations.routers()) {
            VrrpConfig config = file.config();
            if (config != null && !config.instances().isEmpty()) {
                try {
                    AdvertSniffer.listen(config, Duration.ofNanos(advertTimeNs(config)))
                            .forEach(each -> received.add(advert(each)));
                } catch (IOException refused) {
                    // This user may not capture adverts.
                }
            }
        }
        return received;
    }

    /** Returns how long to listen: 1.5 times the longest advert interval, up to the maximum. */
    private static long advertTimeNs(VrrpConfig config) {
        long slowestNs =
                config.instances().stream().mapToLong(Instance::advertIntervalNs).max().orElse(0);
        return Math.min(slowestNs + slowestNs / 2, LONGEST_ADVERT_NS);
    }

    private static ReceivedAdvert advert(AdvertSniffer.ObservedAdvert received) {
        return new ReceivedAdvert(
                received.interfaceName(),
                received.source().toString(),
                received.virtualRouterId(),
                received.priority(),
                received.addresses().stream().map(Object::toString).toList(),
                received.discardReason());
    }
}
