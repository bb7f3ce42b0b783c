package io.aplomb.lab.net;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The networks of a lab, one bridge each, in a dedicated namespace that no packet can leave. Cables can be unplugged or delayed, and frames can be dropped in one direction between two machines (nftables, bridge family). Networks and machines are identified by number. Thread-safe. */
public final class Cables implements AutoCloseable {
    /** A machine's attachment point on a network. Each boot connects a new veth pair to it. */
    private record Socket(int network, int machine) {}

    /** A direction in which frames are dropped. */
    private record Loss(Socket from, Socket to) {}

    private final Machine bridges;
    private final Map<Socket, String> ports = new LinkedHashMap<>();
    private final Set<Socket> pulled = new LinkedHashSet<>();
    private final Set<Loss> losses = new LinkedHashSet<>();
    private final Map<Socket, Duration> delays = new LinkedHashMap<>();
    private final Map<Socket, SlowWire> slow = new LinkedHashMap<>();
    private int laid;

    /** Whether the nftables table has been created; most labs never need it. */
    private boolean filtering;

    private Cables(Machine bridges) {
        this.bridges = bridges;
    }

    /** Creates the given number of networks. @throws IOException if privileges or the {@code ip} program are missing */
    public static Cables lay(int networks) throws IOException {
        Cables cables = new Cables(Machine.start("cables"));
        try {
            for (int network = 0; network < networks; network++) {
                cables.bridges.ip(
                        List.of(
                                "link add br%d type bridge forward_delay 0 mcast_snooping 0"
                                        .formatted(network),
                                "link set br%d up".formatted(network)));
            }
        } catch (IOException refused) {
            cables.close();
            throw refused;
        }
        return cables;
    }

    /** Connects a process's network namespace, where the interface is named eth0, eth1 and so on. An unplugged cable stays unplugged. */
    public synchronized void connect(int network, int machine, long pid) throws IOException {
        Socket socket = new Socket(network, machine);
        String port = "p%d-%d-%d".formatted(network, machine, ++laid);
        // A machine keeps its MAC addresses across reboots.
        String mac = "02:00:00:00:%02x:%02x".formatted(network, machine);
        bridges.ip(
                List.of(
                        "link add %s type veth peer name eth%d address %s netns %d"
                                .formatted(port, network, mac, pid),
                        "link set %s master br%d %s"
                                .formatted(
                                        port, network, pulled.contains(socket) ? "down" : "up")));
        ports.put(socket, port);
        Duration delay = delays.get(socket);
        if (delay != null) {
            putSlowWire(socket, delay);
        }
        lose();
    }

    /** Delays every frame to and from a machine on one network, replacing any earlier delay. */
    public synchronized void slow(int network, int machine, Duration delay) throws IOException {
        Socket socket = new Socket(network, machine);
        delays.put(socket, delay);
        if (ports.containsKey(socket)) {
            hurry(socket);
            putSlowWire(socket, delay);
        }
    }

    /** Detaches the cable from the bridge and routes it through a delay line and a second veth pair. */
    private void putSlowWire(Socket socket, Duration delay) throws IOException {
        String port = port(socket.network(), socket.machine());
        String wire = "w" + port.substring(1);
        bridges.ip(
                List.of(
                        "link set %s nomaster".formatted(port),
                        "link add %s type veth peer name b%s".formatted(wire, wire),
                        "link set b%s master br%d up".formatted(wire, socket.network()),
                        "link set %s up".formatted(wire)));
        slow.put(socket, bridges.call(() -> SlowWire.between(port, wire, delay)));
        lose();
    }

    /** Removes the delay line, if there is one. */
    private void hurry(Socket socket) throws IOException {
        SlowWire wire = slow.remove(socket);
        if (wire != null) {
            wire.close();
            String port = port(socket.network(), socket.machine());
            bridges.ip(
                    List.of(
                            "link del w%s".formatted(port.substring(1)),
                            "link set %s master br%d".formatted(port, socket.network())));
            lose();
        }
    }

    /** Returns the interface through which a machine's frames enter the bridge. */
    private @Nullable String bridgePort(Socket socket) {
        String port = ports.get(socket);
        return port != null && slow.containsKey(socket) ? "bw" + port.substring(1) : port;
    }

    /** Unplugs a machine from a network. A machine that is off will boot unplugged. */
    public synchronized void unplug(int network, int machine) throws IOException {
        Socket socket = new Socket(network, machine);
        pulled.add(socket);
        if (ports.containsKey(socket)) {
            bridges.ip("link set %s down".formatted(ports.get(socket)));
        }
    }

    /** Plugs the cable back in. */
    public synchronized void plug(int network, int machine) throws IOException {
        pulled.remove(new Socket(network, machine));
        bridges.ip("link set %s up".formatted(port(network, machine)));
    }

    /** Removes the cables of a machine that is being powered off. */
    public synchronized void disconnect(int machine) throws IOException {
        for (Socket socket : List.copyOf(ports.keySet())) {
            if (socket.machine() == machine) {
                // Silence the machine before anything else.
                bridges.ip("link set %s down".formatted(ports.get(socket)));
                hurry(socket);
                bridges.ip("link del " + ports.remove(socket));
            }
        }
    }

    private String port(int network, int machine) {
        String port = ports.get(new Socket(network, machine));
        if (port == null) {
            throw new IllegalStateException("machine " + machine + " has no cable");
        }
        return port;
    }

    /** Drops frames from one machine to another on one network. The reverse direction is unaffected. */
    public synchronized void loseFrames(int network, int from, int to) throws IOException {
        losses.add(new Loss(new Socket(network, from), new Socket(network, to)));
        lose();
    }

    /** Removes all faults: unplugged cables, dropped frames and delays. */
    public synchronized void heal() throws IOException {
        delays.clear();
        for (Socket socket : List.copyOf(slow.keySet())) {
            hurry(socket);
        }
        losses.clear();
        lose();
        for (Socket socket : pulled) {
            if (ports.containsKey(socket)) {
                bridges.ip("link set %s up".formatted(ports.get(socket)));
            }
        }
        pulled.clear();
    }

    private void lose() throws IOException {
        if (losses.isEmpty() && !filtering) {
            return;
        }
        filtering = true;
        List<String> rules = new ArrayList<>();
        for (Loss loss : losses) {
            String from = bridgePort(loss.from());
            String to = bridgePort(loss.to());
            if (from != null && to != null) {
                rules.add("iifname \"%s\" oifname \"%s\" drop".formatted(from, to));
            }
        }
        bridges.run(
                List.of("nft", "-f", "-"),
                """
                table bridge lab
                delete table bridge lab
                table bridge lab {
                  chain forward {
                    type filter hook forward priority 0
                    %s
                  }
                }
                """
                        .formatted(String.join("\n    ", rules)));
    }

    @Override
    public void close() throws IOException {
        for (SlowWire wire : slow.values()) {
            wire.close();
        }
        bridges.close();
    }
}
