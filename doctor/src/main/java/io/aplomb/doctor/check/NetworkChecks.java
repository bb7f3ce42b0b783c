package io.aplomb.doctor.check;

import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.model.Server;
import io.aplomb.base.net.IpAddress;
import io.aplomb.doctor.facts.Configurations;
import io.aplomb.doctor.facts.Firewall;
import io.aplomb.doctor.facts.Kernel;
import io.aplomb.doctor.facts.Listener;
import io.aplomb.doctor.facts.LocalAddress;
import io.aplomb.doctor.facts.Lookup;
import io.aplomb.doctor.facts.Opening;
import io.aplomb.doctor.facts.Program;
import io.aplomb.doctor.facts.Program.Part;
import io.aplomb.doctor.facts.ProxyFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Whether packets get where they should, and ports are there for who needs them. */
public final class NetworkChecks {
    /** Names of the kernel's settings that matter here. */
    public static final String NONLOCAL_V4 = "net.ipv4.ip_nonlocal_bind";

    /** The same for IPv6. */
    public static final String NONLOCAL_V6 = "net.ipv6.ip_nonlocal_bind";

    /** How many connections may wait to be accepted. */
    public static final String ACCEPT_QUEUE = "net.core.somaxconn";

    /** First and last port for connections that this machine begins. */
    public static final String LOCAL_PORTS = "net.ipv4.ip_local_port_range";

    /** How many connections wait at a usual listener before clients notice. */
    public static final long USUAL_QUEUE = 4096;

    private static final long USUAL_PORTS = 28_232;

    /** Descriptors that a proxy has open without any client. */
    private static final long SPARE_FILES = 100;

    private static final long SLOW_LOOKUP_MS = 1_000;

    /** Where packets of IPVS with TUN come in. */
    public static final String TUNNEL = "tunl0";

    private NetworkChecks() {}

    /** Addresses that a load balancer wants while another machine may have them. */
    public static List<Found> addresses(
            Configurations wanted, List<LocalAddress> local, Kernel kernel) {
        List<Found> found = new ArrayList<>();
        Set<IpAddress> virtual = VirtualAddresses.of(wanted);
        for (ProxyFile file : wanted.proxies()) {
            for (Bind bind : Openings.binds(file)) {
                IpAddress address = wandering(bind, local, virtual);
                String setting = address != null && address.v6() ? NONLOCAL_V6 : NONLOCAL_V4;
                if (address != null && kernel.isOff(setting)) {
                    found.add(
                            Found.of(
                                    Problem.NONLOCAL_BIND,
                                    "place",
                                    bind.position(),
                                    "address",
                                    address,
                                    "setting",
                                    setting));
                }
            }
        }
        return found;
    }

    /**
     * The address of a listener that is not always here: a virtual one, or one that no interface
     * has now. Null for others.
     */
    public static @Nullable IpAddress wandering(
            Bind bind, List<LocalAddress> local, Set<IpAddress> virtual) {
        return bind.endpoint() instanceof EndpointSpec.Inet(var address, var _)
                        && address != null
                        && !bind.transparent()
                        && !address.isLoopback()
                        && !address.masked(0).equals(address)
                        && (virtual.contains(address)
                                || local.stream().noneMatch(each -> each.address().equals(address)))
                ? address
                : null;
    }

    /** Settings of the kernel that packets of a balanced service depend on. */
    public static List<Found> routing(List<LocalAddress> local, Kernel kernel) {
        List<Found> found = new ArrayList<>();
        for (LocalAddress hidden : local) {
            if (!hidden.interfaceName().equals("lo")
                    || hidden.address().isLoopback()
                    || hidden.address().v6()) {
                continue;
            }
            for (LocalAddress visible : local) {
                if (!visible.interfaceName().equals("lo")
                        && visible.reaches(hidden.address())
                        && effective(kernel, visible.interfaceName(), "arp_ignore") == 0) {
                    found.add(
                            Found.of(
                                    Problem.ARP_ANSWERS,
                                    "address",
                                    hidden.address(),
                                    "interface",
                                    visible.interfaceName()));
                }
            }
        }
        boolean tunnel = local.stream().anyMatch(each -> each.interfaceName().equals(TUNNEL));
        if (tunnel && effective(kernel, TUNNEL, "rp_filter") == 1) {
            found.add(Found.of(Problem.REVERSE_PATH, "interface", TUNNEL));
        }
        return found;
    }

    /** The kernel takes the higher one (ip-sysctl, "conf/interface"). */
    private static long effective(Kernel kernel, String interfaceName, String setting) {
        return Math.max(
                kernel.number("net.ipv4.conf.all." + setting, 0),
                kernel.number("net.ipv4.conf." + interfaceName + "." + setting, 0));
    }

    /** Whether the machine can carry as many connections as the configuration promises. */
    public static List<Found> capacity(
            List<ProxyFile> proxies, List<Program> programs, Kernel kernel) {
        List<Found> found = new ArrayList<>();
        for (ProxyFile file : proxies) {
            ProxyConfig config = file.config();
            if (config == null || config.global().maxConn() == 0) {
                continue;
            }
            long connections = config.global().maxConn();
            long needed = neededFiles(config);
            for (Program program : programs) {
                if (program.part() == Part.PROXY
                        && program.files().equals(file.files())
                        && program.openFiles() < needed) {
                    found.add(
                            Found.of(
                                    Problem.OPEN_FILES,
                                    "program",
                                    MachineChecks.named(program),
                                    "limit",
                                    program.openFiles(),
                                    "needed",
                                    needed,
                                    "connections",
                                    connections));
                }
            }
            long queue = kernel.number(ACCEPT_QUEUE, USUAL_QUEUE);
            if (queue < Math.min(connections, USUAL_QUEUE)) {
                found.add(
                        Found.of(
                                Problem.ACCEPT_QUEUE,
                                "file",
                                file.name(),
                                "queue",
                                queue,
                                "wanted",
                                USUAL_QUEUE));
            }
            long ports = localPorts(kernel);
            long perServer = connectionsPerServer(config);
            if (perServer > ports) {
                found.add(
                        Found.of(
                                Problem.LOCAL_PORTS,
                                "file",
                                file.name(),
                                "ports",
                                ports,
                                "connections",
                                perServer));
            }
        }
        return found;
    }

    /** Each connection has two ends in a proxy. */
    public static long neededFiles(ProxyConfig config) {
        return 2L * config.global().maxConn() + SPARE_FILES;
    }

    /** How many ports connections may begin at. */
    public static long localPorts(Kernel kernel) {
        String[] ends = kernel.settings().getOrDefault(LOCAL_PORTS, "").strip().split("\\s+");
        return ends.length == 2 && ends[0].matches("\\d{1,5}") && ends[1].matches("\\d{1,5}")
                ? Long.parseLong(ends[1]) - Long.parseLong(ends[0]) + 1
                : USUAL_PORTS;
    }

    /** As many connections as one server may get; 0 where there is none. */
    public static long connectionsPerServer(ProxyConfig config) {
        long most = 0;
        for (Proxy proxy : config.proxies()) {
            if (proxy.backend() != null) {
                for (Server server : proxy.backend().servers()) {
                    long own = server.maxConn();
                    long all = config.global().maxConn();
                    most = Math.max(most, own > 0 ? Math.min(own, all) : all);
                }
            }
        }
        return most;
    }

    /** Whether ports are free for who is configured to have them. */
    public static List<Found> ports(
            List<ProxyFile> proxies, List<Listener> listeners, List<Program> programs) {
        List<Found> found = new ArrayList<>();
        Map<Integer, Program> byPid = new HashMap<>();
        programs.forEach(program -> byPid.put(program.pid(), program));
        List<Bind> earlier = new ArrayList<>();
        for (ProxyFile file : proxies) {
            List<Bind> own = Openings.binds(file);
            for (Bind bind : own) {
                if (bind.endpoint() instanceof EndpointSpec.Inet(var address, var port)) {
                    listeners.stream()
                            .filter(each -> each.pid() > 0 && each.bars(address, port))
                            .filter(each -> !serves(byPid.get(each.pid()), file))
                            .findFirst()
                            .ifPresent(
                                    each ->
                                            found.add(
                                                    Found.of(
                                                            Problem.PORT_TAKEN,
                                                            "place",
                                                            bind.position(),
                                                            "port",
                                                            port,
                                                            "program",
                                                            "%s (%d)"
                                                                    .formatted(
                                                                            each.program(),
                                                                            each.pid()))));
                    earlier.stream()
                            .filter(each -> clash(each, address, port))
                            .findFirst()
                            .ifPresent(
                                    each ->
                                            found.add(
                                                    Found.of(
                                                            Problem.PORT_TWICE,
                                                            "place",
                                                            bind.position(),
                                                            "other",
                                                            each.position(),
                                                            "port",
                                                            port)));
                }
            }
            earlier.addAll(own);
        }
        return found;
    }

    private static boolean serves(@Nullable Program program, ProxyFile file) {
        return program != null
                && program.part() == Part.PROXY
                && program.files().equals(file.files());
    }

    private static boolean clash(Bind bind, @Nullable IpAddress address, int port) {
        return bind.endpoint() instanceof EndpointSpec.Inet(var other, var otherPort)
                && new Listener(other, otherPort, 0, "").bars(address, port);
    }

    /** Whether the packet filter lets others in. */
    public static List<Found> firewall(Firewall firewall, List<Opening> openings) {
        List<Found> found = new ArrayList<>();
        for (Opening opening : openings) {
            PacketPath.barriers(firewall, opening).stream()
                    .findFirst()
                    .ifPresent(
                            chain ->
                                    found.add(
                                            Found.of(
                                                    Problem.FIREWALL_CLOSED,
                                                    "opening",
                                                    opening.text(),
                                                    "user",
                                                    opening.user(),
                                                    "chain",
                                                    chain.table() + " " + chain.name(),
                                                    "command",
                                                    command(firewall, opening))));
        }
        return found;
    }

    /** What opens it, where it is not this program that does. */
    public static String command(Firewall firewall, Opening opening) {
        String port = opening.port() + "/" + opening.protocol();
        return switch (firewall.manager()) {
            case "firewalld" ->
                    "firewall-cmd --permanent %s && firewall-cmd --reload"
                            .formatted(
                                    opening.port() == 0
                                            ? "--add-protocol=" + opening.protocol()
                                            : "--add-port=" + port);
            case "ufw" ->
                    opening.port() == 0
                            ? "ufw allow proto %s from any to any".formatted(opening.protocol())
                            : "ufw allow " + port;
            default -> "aplomb system apply";
        };
    }

    /** Whether names lead where they should. */
    public static List<Found> names(String machine, List<Lookup> lookups, boolean inCluster) {
        List<Found> found = new ArrayList<>();
        Set<String> told = new HashSet<>();
        for (Lookup lookup : lookups) {
            if (!told.add(lookup.name())) {
                continue;
            }
            List<IpAddress> addresses =
                    lookup.addresses().stream()
                            .map(IpAddress::parse)
                            .filter(Objects::nonNull)
                            .toList();
            if (addresses.isEmpty()) {
                found.add(Found.of(Problem.NAME_UNKNOWN, "name", lookup.name()));
            } else if (inCluster
                    && lookup.name().equals(machine)
                    && addresses.stream().allMatch(IpAddress::isLoopback)) {
                found.add(
                        Found.of(
                                Problem.OWN_NAME_LOOPBACK,
                                "name",
                                machine,
                                "address",
                                addresses.getFirst()));
            }
            if (lookup.tookMs() > SLOW_LOOKUP_MS) {
                found.add(
                        Found.of(
                                Problem.RESOLVER_SLOW,
                                "name",
                                lookup.name(),
                                "time",
                                lookup.tookMs() + " ms"));
            }
        }
        return found;
    }
}
