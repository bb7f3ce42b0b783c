package io.aplomb.lab.cli;

import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import io.aplomb.base.yaml.YamlReader;
import io.aplomb.host.file.TextFile;
import io.aplomb.lab.topology.FileSource;
import io.aplomb.lab.topology.MachinePlan;
import io.aplomb.lab.topology.MachinePlan.Endpoint;
import io.aplomb.lab.topology.MachinePlan.PlacedFile;
import io.aplomb.lab.topology.MachinePlan.PublishedPort;
import io.aplomb.lab.topology.MachinePlan.ServicePlan;
import io.aplomb.lab.topology.Topologies;
import io.aplomb.lab.topology.Topology;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.compile.NetworkPolicy;
import io.aplomb.platform.model.Alerts;
import io.aplomb.platform.model.Deployment;
import io.aplomb.platform.model.Entry;
import io.aplomb.platform.model.LabPart;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.PlatformFile;
import io.aplomb.platform.network.NetworkService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The lab for a platform file: its machines, each with only a running daemon, and a client. All are
 * on one network, even if there are two sites.
 */
public final class PlatformTopology {
    /** The machine from which the entry address is published, and on which a drill runs. */
    public static final String CLIENT = LabPart.CLIENT;

    /** The service that runs a machine's daemon. */
    static final String DAEMON = "aplomb";

    private static final String NETWORK = "lan";
    private static final Pattern PLATFORM_KEY = Pattern.compile("(?m)^(applications|extends)\\s*:");
    private static final String POSTGRESQL = "/etc/lab/postgresql.sh";
    private static final int DAEMON_PORT = 2224;

    /** Mounts the repository, which outlives the disks of the machines. */
    private static final String MOUNT_REPOSITORY =
            "mkdir -p \"$SHARED_DISK/backups\" %1$s && mount --bind \"$SHARED_DISK/backups\" %1$s"
                    .formatted(LabPart.REPOSITORY);

    private static final String RECEIVER_FILE = "/etc/lab/alerts.cfg";

    private PlatformTopology() {}

    /** Returns whether an argument of {@code lab up} is a platform file, and not a topology. */
    static boolean isPlatformFile(String name) throws IOException {
        return !Topologies.SHIPPED.contains(name)
                && Files.isRegularFile(Path.of(name))
                && PLATFORM_KEY.matcher(TextFile.read(Path.of(name), YamlReader.MAX_BYTES)).find();
    }

    /** Loads the topology that an argument of {@code lab up} stands for. */
    static Topology load(String name, Set<LabPart> kept) throws IOException {
        List<String> known = new ArrayList<>(Topologies.SHIPPED);
        known.addAll(DemoFiles.NAMED_PLATFORMS);
        return isPlatformFile(name)
                ? of(Source.describe(name), kept)
                : Topologies.load(name, known);
    }

    /** Returns the lab for a platform file, with what the kept parts need. */
    public static Topology of(PlatformFile file, Set<LabPart> kept) throws IOException {
        Platform main = file.main();
        int prefixBits =
                file.sites().stream().mapToInt(PlatformTopology::prefixBits).min().orElseThrow();
        List<MachinePlan> machines = new ArrayList<>();
        for (Platform site : file.sites()) {
            for (String name : site.machines().keySet()) {
                if (!Topology.isName(name) || name.equals(CLIENT)) {
                    throw new IOException(
                            "a lab cannot have the machine '%s': use up to 31 of a-z, 0-9 and -, other than '%s'"
                                    .formatted(name, CLIENT));
                }
                machines.add(machine(site, name, kept));
            }
        }
        machines.add(client(file, kept));
        return new Topology(
                main.name(),
                "the platform " + main.name(),
                "",
                Map.of(
                        NETWORK,
                        new IpNetwork(main.entry().address().masked(prefixBits), prefixBits)),
                machines,
                Map.of(),
                leftOut(main, kept));
    }

    /** Returns a copy in which only the client boots, and publishes nothing. */
    static Topology dormant(Topology topology) {
        return new Topology(
                topology.name(),
                topology.about(),
                topology.domain(),
                topology.networks(),
                topology.machines().stream()
                        .map(plan ->
                                new MachinePlan(
                                        plan.name(),
                                        plan.about(),
                                        plan.addresses(),
                                        plan.files(),
                                        plan.aplombAs(),
                                        plan.services(),
                                        List.of(),
                                        plan.name().equals(CLIENT)))
                        .toList(),
                topology.hosts(),
                topology.leftOut());
    }

    /** Returns the place on this computer of the repository of a lab that keeps the backups. */
    static Path repository(Path lab) {
        return new SocketLabControl(lab).sharedDirectory().resolve("backups");
    }

    /** Returns the longest prefix, up to the usual one, that all addresses of a site share. */
    private static int prefixBits(Platform site) {
        IpAddress entry = site.entry().address();
        return IntStream.iterate(entry.v6() ? 64 : 24, bits -> bits > 0, bits -> bits - 1)
                .filter(bits ->
                        site.machines().values().stream()
                                .allMatch(new IpNetwork(entry.masked(bits), bits)::contains))
                .findFirst()
                .orElse(1);
    }

    private static MachinePlan machine(Platform site, String name, Set<LabPart> kept) {
        List<PlacedFile> files = markers(kept);
        files.add(
                new PlacedFile(
                        "/etc/aplomb/token", new FileSource.Text("a secret of this lab alone\n")));
        if (site.network().firewall()) {
            files.add(
                    new PlacedFile(
                            NetworkService.ADMITTED,
                            new FileSource.Text(
                                    String.join("\n", NetworkPolicy.of(site).senders()))));
        }
        // Each of Gluster's many lookups would otherwise wait for the computer's name server.
        files.add(
                new PlacedFile("/etc/resolv.conf", new FileSource.Text("nameserver 127.0.0.1\n")));
        if (site.entry().tls().orElse(null) instanceof Entry.Certificate(String path)
                && path.startsWith("/")) {
            files.add(new PlacedFile(path, new FileSource.Resource("common/site.pem")));
        }
        List<ServicePlan> services = new ArrayList<>(List.of(boot(site)));
        site.entry()
                .ipv6Address()
                .ifPresent(entry -> services.add(ipv6(entry, site.address(name))));
        if (kept.contains(LabPart.BACKUPS)) {
            services.add(new ServicePlan("repository", MOUNT_REPOSITORY, true, Optional.empty()));
        }
        if (site.database()
                .filter(each ->
                        switch (each.engine()) {
                            case POSTGRESQL -> each.on().contains(name);
                            case MARIADB, MYSQL, GALERA, VALKEY -> false;
                        })
                .isPresent()) {
            files.add(new PlacedFile(POSTGRESQL, new FileSource.Resource("common/postgresql.sh")));
            services.add(
                    new ServicePlan("postgresql", "exec sh " + POSTGRESQL, true, Optional.empty()));
        }
        ServicePlan daemon =
                new ServicePlan(
                        DAEMON,
                        "exec aplomb daemon",
                        false,
                        Optional.of(new Endpoint(Optional.empty(), DAEMON_PORT)));
        services.add(daemon);
        return new MachinePlan(
                name,
                roles(site, name),
                Map.of(NETWORK, site.address(name)),
                files,
                List.of(),
                services,
                List.of(),
                true);
    }

    private static List<PlacedFile> markers(Set<LabPart> kept) {
        FileSource text =
                new FileSource.Text("The platform commands treat this machine as part of a lab.\n");
        List<PlacedFile> files = new ArrayList<>(List.of(new PlacedFile(Source.LAB_MARKER, text)));
        kept.forEach(part -> files.add(new PlacedFile(part.marker(), text)));
        return files;
    }

    /**
     * The route reaches the other site. A database server that is killed leaves files in /dev/shm.
     */
    private static ServicePlan boot(Platform site) {
        String family = site.entry().address().v6() ? "-6" : "-4";
        return new ServicePlan(
                "boot",
                "ip %s route replace default dev eth0 && mount -t tmpfs tmpfs /dev/shm"
                        .formatted(family),
                true,
                Optional.empty());
    }

    /**
     * Gives a machine an address in the network of the entry's IPv6 address. It ends like its own.
     */
    private static ServicePlan ipv6(IpAddress entry, IpAddress machine) {
        byte[] bytes = entry.toBytes();
        byte[] own = machine.toBytes();
        System.arraycopy(own, own.length - 4, bytes, bytes.length - 4, 4);
        return new ServicePlan(
                "ipv6",
                "ip -6 address replace %s/64 dev eth0 nodad".formatted(IpAddress.ofBytes(bytes)),
                true,
                Optional.empty());
    }

    private static String roles(Platform site, String name) {
        List<String> roles = new ArrayList<>();
        site.witness().filter(name::equals).ifPresent(_ -> roles.add("witness"));
        if (site.entry().balancers().contains(name)) {
            roles.add("load balancer");
        }
        site.applications().stream()
                .filter(each -> each.on().contains(name))
                .forEach(each -> roles.add(each.name()));
        site.database()
                .filter(each -> each.on().contains(name))
                .ifPresent(_ -> roles.add("database"));
        if (site.valkeys().stream().anyMatch(valkey -> valkey.on().contains(name))) {
            roles.add("Valkey");
        }
        site.files().filter(each -> each.on().contains(name)).ifPresent(_ -> roles.add("files"));
        return (site.isRecoverySite() ? site.name() + ": " : "") + String.join(", ", roles);
    }

    private static MachinePlan client(PlatformFile file, Set<LabPart> kept) throws IOException {
        Platform main = file.main();
        Entry entry = main.entry();
        boolean tls = entry.tls().isPresent();
        int port =
                entry.balanced()
                        ? tls ? Entry.HTTPS_PORT : Entry.HTTP_PORT
                        : main.applications().getFirst().port();
        IpAddress address = freeAddress(file);
        List<PlacedFile> files = markers(kept);
        List<ServicePlan> services = new ArrayList<>(List.of(boot(main)));
        if (kept.contains(LabPart.ALERTS)) {
            String configuration = receiver(address);
            files.add(new PlacedFile(RECEIVER_FILE, new FileSource.Text(configuration)));
            services.add(
                    new ServicePlan(
                            "alerts",
                            "exec aplomb proxy -db -f " + RECEIVER_FILE,
                            false,
                            Optional.of(
                                    new Endpoint(Optional.of(address), LabPart.RECEIVER_PORT))));
        }
        return new MachinePlan(
                CLIENT,
                "a client",
                Map.of(NETWORK, address),
                files,
                List.of(),
                services,
                List.of(
                        new PublishedPort(
                                tls ? 8443 : 8080,
                                new Endpoint(Optional.of(entry.address()), port),
                                tls)),
                true);
    }

    /** Returns the configuration of a proxy that prints the body of each request. */
    private static String receiver(IpAddress address) {
        return """
        frontend alerts
            mode http
            bind %s:%d
            timeout client 1m
            log stdout format raw daemon
            log-format "%%[var(txn.alert)]"
            option dontlognull
            option http-buffer-request
            http-request set-var(txn.alert) req.body
            http-request return status 204
        """
                .formatted(address, LabPart.RECEIVER_PORT);
    }

    /** Returns an address that differs from the entry's only in its last byte. */
    private static IpAddress freeAddress(PlatformFile file) throws IOException {
        byte[] bytes = file.main().entry().address().toBytes();
        for (int last = 1; last < 255; last++) {
            bytes[bytes.length - 1] = (byte) last;
            IpAddress candidate = IpAddress.ofBytes(bytes);
            if (file.sites().stream()
                    .noneMatch(site ->
                            site.machines().containsValue(candidate)
                                    || site.entry().address().equals(candidate))) {
                return candidate;
            }
        }
        throw new IOException("there is no free address for the lab's client");
    }

    private static List<Topology.LeftOut> leftOut(Platform main, Set<LabPart> kept) {
        List<Topology.LeftOut> parts = new ArrayList<>();
        String reason = "nothing outside the lab can be reached";
        if (main.backups().isPresent() && !kept.contains(LabPart.BACKUPS)) {
            parts.add(
                    new Topology.LeftOut("backups", "to rehearse them, use lab up --keep backups"));
        }
        main.entry().move().ifPresent(_ -> parts.add(new Topology.LeftOut("entry.move", reason)));
        if (main.logServer().filter(server -> !server.isInLab()).isPresent()) {
            parts.add(new Topology.LeftOut("logs", reason));
        }
        if (!main.alerts().equals(Alerts.NONE) && !kept.contains(LabPart.ALERTS)) {
            parts.add(new Topology.LeftOut("alerts", "to rehearse them, use lab up --keep alerts"));
        }
        if (main.applications().stream()
                .anyMatch(each -> !each.deployment().limits().equals(Deployment.Limits.NONE))) {
            parts.add(new Topology.LeftOut("the limits", "the machines do not run systemd"));
        }
        main.link()
                .filter(link -> !link.options().isEmpty())
                .ifPresent(
                        _ -> parts.add(new Topology.LeftOut("the options of the sites", reason)));
        main.entry()
                .tls()
                .ifPresent(_ ->
                        parts.add(
                                new Topology.LeftOut(
                                        "the real certificate",
                                        "the balancers have one that nobody trusts")));
        return parts;
    }
}
