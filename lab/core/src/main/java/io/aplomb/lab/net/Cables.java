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

/**
 * The networks of a lab: a bridge each, all in a namespace of their own, so that no packet can
 * leave. A cable can be pulled, and frames can be lost on the way from one machine to another while
 * those of the other direction arrive (nftables, family bridge). Networks and machines are known by
 * their numbers. Any thread may use it.
 */
public final class Cables implements AutoCloseable {
    /** A machine's socket on a network; each boot lays a new cable to it. */
    private record Socket(int network, int machine) {}

    /** Frames that are lost: from one socket to another one. */
    private record Loss(Socket from, Socket to) {}

    private final Machine bridges;
    private final Map<Socket, String> ports = new LinkedHashMap<>();
    private final Set<Socket> pulled = new LinkedHashSet<>();
    private final Set<Loss> losses = new LinkedHashSet<>();
    private final Map<Socket, Duration> delays = new LinkedHashMap<>();
    private final Map<Socket, SlowWire> slow = new LinkedHashMap<>();
    private int laid;

    /** Whether the filter was ever made; most labs never need it. */
    private boolean filtering;

    private Cables(Machine bridges) {
        this.bridges = bridges;
    }

    /**
     * Lays so many networks.
     *
     * @throws IOException without the rights, or the program {@code ip}
     */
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

    /**
     * Connects the network namespace of a process, where the interface is called eth0, eth1, ... A
     * cable that was pulled stays so.
     */
    public synchronized void connect(int network, int machine, long pid) throws IOException {
        Socket socket = new Socket(network, machine);
        String port = "p%d-%d-%d".formatted(network, machine, ++laid);
        // A machine that boots again has the cards it had.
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

    /**
     * Has each frame to and from a machine take longer, on a network; a new delay replaces the one
     * before.
     */
    public synchronized void slow(int network, int machine, Duration delay) throws IOException {
        Socket socket = new Socket(network, machine);
        delays.put(socket, delay);
        if (ports.containsKey(socket)) {
            hurry(socket);
            putSlowWire(socket, delay);
        }
    }

    /** The cable goes no longer to the bridge, but to a wire between two further interfaces. */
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

    /** Takes a slow wire out. */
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

    /** The interface by which a machine's frames come into the bridge. */
    private @Nullable String bridgePort(Socket socket) {
        String port = ports.get(socket);
        return port != null && slow.containsKey(socket) ? "bw" + port.substring(1) : port;
    }

    /** Pulls a machine's cable of a network; one that is off boots without it. */
    public synchronized void unplug(int network, int machine) throws IOException {
        Socket socket = new Socket(network, machine);
        pulled.add(socket);
        if (ports.containsKey(socket)) {
            bridges.ip("link set %s down".formatted(ports.get(socket)));
        }
    }

    /** Puts it in again. */
    public synchronized void plug(int network, int machine) throws IOException {
        pulled.remove(new Socket(network, machine));
        bridges.ip("link set %s up".formatted(port(network, machine)));
    }

    /** Takes the cables of a machine that is off away. */
    public synchronized void disconnect(int machine) throws IOException {
        for (Socket socket : List.copyOf(ports.keySet())) {
            if (socket.machine() == machine) {
                // First of all: from now on nothing of it is heard.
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

    /** Loses what a machine sends to another one, on a network; the way back stays open. */
    public synchronized void loseFrames(int network, int from, int to) throws IOException {
        losses.add(new Loss(new Socket(network, from), new Socket(network, to)));
        lose();
    }

    /** Puts all cables in again, loses nothing any more, and all are fast. */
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
