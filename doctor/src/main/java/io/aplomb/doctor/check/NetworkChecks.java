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

/** Checks network settings, listening ports, the firewall and name resolution. */
public final class NetworkChecks {
    /** The sysctl that allows binding to a non-local IPv4 address. */
    public static final String NONLOCAL_V4 = "net.ipv4.ip_nonlocal_bind";

    /** The sysctl that allows binding to a non-local IPv6 address. */
    public static final String NONLOCAL_V6 = "net.ipv6.ip_nonlocal_bind";

    /** The sysctl that limits the length of accept queues. */
    public static final String ACCEPT_QUEUE = "net.core.somaxconn";

    /** The sysctl for the ephemeral port range. */
    public static final String LOCAL_PORTS = "net.ipv4.ip_local_port_range";

    /** The recommended accept queue length, and the kernel's default. */
    public static final long USUAL_QUEUE = 4096;

    private static final long USUAL_PORTS = 28_232;

    /** File descriptors that a proxy needs without any clients. */
    private static final long SPARE_FILES = 100;

    private static final long SLOW_LOOKUP_MS = 1_000;

    /** The interface that receives IPVS packets in TUN mode. */
    public static final String TUNNEL = "tunl0";

    private NetworkChecks() {}

    /** Checks that the load balancer can bind addresses that another machine may currently hold. */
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

    /** Returns the listener's address if it is not always local: a virtual IP, or an address that no interface has now. Returns null otherwise. */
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

    /** Checks the ARP and reverse-path settings that IPVS direct routing and tunneling depend on. */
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

    /** Returns the effective value, which is the higher of the two (ip-sysctl, "conf/interface"). */
    private static long effective(Kernel kernel, String interfaceName, String setting) {
        return Math.max(
                kernel.number("net.ipv4.conf.all." + setting, 0),
                kernel.number("net.ipv4.conf." + interfaceName + "." + setting, 0));
    }

    /** Checks that the machine can handle the configured number of connections. */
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

    /** Returns the number of file descriptors needed: two per proxied connection, plus a reserve. */
    public static long neededFiles(ProxyConfig config) {
        return 2L * config.global().maxConn() + SPARE_FILES;
    }

    /** Returns the size of the ephemeral port range. */
    public static long localPorts(Kernel kernel) {
        String[] ends = kernel.settings().getOrDefault(LOCAL_PORTS, "").strip().split("\\s+");
        return ends.length == 2 && ends[0].matches("\\d{1,5}") && ends[1].matches("\\d{1,5}")
                ? Long.parseLong(ends[1]) - Long.parseLong(ends[0]) + 1
                : USUAL_PORTS;
    }

    /** Returns the most connections that any one server may receive; 0 if there are no servers. */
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

    /** Checks that the configured ports are neither taken by other programs nor bound twice. */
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

    /** Checks that the firewall admits the required traffic. */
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

    /** Returns the command that opens the port, which depends on the firewall manager. */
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

    /** Checks that host names resolve, quickly and to usable addresses. */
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
