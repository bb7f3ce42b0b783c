package io.aplomb.storage.gluster;

import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.time.Poll;
import io.aplomb.linux.ChildProcess;
import io.aplomb.linux.Processes;
import io.aplomb.linux.RunningProcess;
import io.aplomb.storage.program.Program;
import io.aplomb.storage.volume.Brick;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gluster's management daemon on this machine. It starts the bricks, which outlive it. */
public final class Glusterd {
    static final Path STATE = Path.of("/var/lib/glusterd");
    private static final Logger LOG = LoggerFactory.getLogger(Glusterd.class);
    private static final Path PID_FILE = Path.of("/run/glusterd.pid");
    private static final Object START_LOCK = new Object();
    private static final long POLL_MS = 50;
    private static final long HANDSHAKE_MS = 1_000;

    /** The daemon exits within a second, unless its disk hangs. */
    private static final long STOP_LIMIT_MS = 30_000;

    private Glusterd() {}

    /**
     * Starts the daemon unless it is running, through systemd where that runs.
     *
     * @return whether it had to be started
     */
    public static boolean ensureRunning() throws IOException, InterruptedException {
        synchronized (START_LOCK) {
            if (isRunning()) {
                return false;
            }
            try (GlusterConnections incoming = GlusterConnections.incoming()) {
                refuse(incoming, peers().values());
                start();
            }
            return true;
        }
    }

    private static void start() throws IOException, InterruptedException {
        if (hasSystemd()) {
            // Debian's unit allows only six starts in an hour.
            var _ = Program.SYSTEMCTL.attempt(List.of("reset-failed", "glusterd"));
            Program.SYSTEMCTL.run("start", "glusterd");
        } else {
            Program.GLUSTERD.run("-p", PID_FILE.toString());
        }
    }

    /**
     * The daemon listens for seconds before it answers. Every Gluster process of the other servers
     * would meanwhile poll its TLS handshake, and occupy a processor. If the daemon stops during a
     * handshake, the client leaves the error in OpenSSL's queue, and closes a connection to a
     * healthy brick because of it.
     */
    private static void refuse(GlusterConnections incoming, Collection<String> hosts) {
        try {
            Set<InetAddress> addresses = new HashSet<>();
            for (String host : hosts) {
                addresses.addAll(List.of(InetAddress.getAllByName(host)));
            }
            addresses.removeIf(InetAddress::isLoopbackAddress);
            incoming.refuse(addresses);
        } catch (IOException failed) {
            LOG.debug("cannot refuse connections while glusterd starts: {}", failed.getMessage());
        }
    }

    private static boolean hasSystemd() {
        return Files.isDirectory(Path.of("/run/systemd/system"));
    }

    private static boolean isRunning() throws IOException {
        // One that was started by hand has no PID file.
        return Program.process(PID_FILE, "glusterd").isPresent()
                || !Program.processes("glusterd").isEmpty();
    }

    /**
     * Creates a file that the daemon looks for only when it starts. A running daemon is stopped
     * first and started afterwards, so that the file never claims a setting that is not in force.
     */
    static void restartWith(Path file) throws IOException, InterruptedException {
        synchronized (START_LOCK) {
            boolean running = isRunning();
            if (running) {
                stop();
            }
            AtomicFile.write(file, new byte[0], AtomicFile.Mode.READABLE);
            if (running) {
                ensureRunning();
            }
        }
    }

    /**
     * Makes a daemon without volumes the successor of a lost server at the same address. It then
     * fetches the volumes from the pool. The UUID is written last, so it shows that all is done.
     *
     * @param peers the hosts of the pool's other servers, by UUID
     */
    public static void assumeIdentity(String id, Map<String, String> peers)
            throws IOException, InterruptedException {
        synchronized (START_LOCK) {
            if (!entries("vols").isEmpty()) {
                throw new IOException(
                        "its glusterd has volumes of another pool; use a clean machine");
            }
            String former;
            try (GlusterConnections incoming = GlusterConnections.incoming()) {
                refuse(incoming, peers.values());
                if (!isRunning()) {
                    start();
                }
                former = id();
                stop();
            }
            for (Map.Entry<String, String> each : peers.entrySet()) {
                // State 3 is "Peer in Cluster".
                write(
                        STATE.resolve("peers/" + UUID.fromString(each.getKey())),
                        "uuid=%s\nstate=3\nhostname1=%s\n"
                                .formatted(each.getKey(), each.getValue()));
            }
            Path info = STATE.resolve("glusterd.info");
            write(info, Files.readString(info).replace(former, id));
            ensureRunning();
        }
    }

    /** Stops the daemon, and starts it again. */
    public static void restart() throws IOException, InterruptedException {
        synchronized (START_LOCK) {
            try (GlusterConnections incoming = GlusterConnections.incoming()) {
                refuse(incoming, peers().values());
                // Handshakes that have begun get time to finish. Gluster does not report them.
                Thread.sleep(HANDSHAKE_MS);
                stop();
                start();
            }
        }
    }

    private static void write(Path file, String text) throws IOException {
        AtomicFile.writeSecret(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the name under which the other bricks record the changes that a brick has missed. */
    static String brickId(String volume, Brick brick) throws IOException {
        return value(brickFile(volume, brick), "brick-id")
                .orElseThrow(
                        () -> new IOException("glusterd does not know the brick " + brick.name()));
    }

    /** Returns the port on which a brick of this machine has last been started, or 0. */
    public static int brickPort(String volume, Brick brick) throws IOException {
        return value(brickFile(volume, brick), "listen-port")
                .filter(text -> text.matches("\\d{1,5}"))
                .map(Integer::parseInt)
                .orElse(0);
    }

    private static Path brickFile(String volume, Brick brick) {
        String file = brick.host() + ':' + brick.path().replace('/', '-');
        return STATE.resolve("vols/" + volume + "/bricks/" + file);
    }

    private static void stop() throws IOException, InterruptedException {
        if (hasSystemd()) {
            Program.SYSTEMCTL.run("stop", "glusterd");
        }
        for (RunningProcess each : Program.processes("glusterd")) {
            Processes.signal(each.pid(), ChildProcess.SIGTERM);
        }
        if (!new Poll(Duration.ofMillis(STOP_LIMIT_MS), POLL_MS).until(() -> !isRunning())) {
            throw new IOException("glusterd does not stop");
        }
    }

    /** Returns the names of the started volumes of this server's pool. The daemon need not run. */
    static List<String> startedVolumes() throws IOException {
        List<String> started = new ArrayList<>();
        for (Path volume : entries("vols")) {
            if (value(volume.resolve("info"), "status").equals(Optional.of("1"))) {
                started.add(String.valueOf(volume.getFileName()));
            }
        }
        return started;
    }

    /** Returns the hosts of the other servers of the pool, by UUID. The daemon need not run. */
    static Map<String, String> peers() throws IOException {
        Map<String, String> hosts = new TreeMap<>();
        for (Path peer : entries("peers")) {
            String id = String.valueOf(peer.getFileName());
            hosts.put(id, value(peer, "hostname1").orElse(id));
        }
        return hosts;
    }

    private static List<Path> entries(String directory) throws IOException {
        try (Stream<Path> entries = Files.list(STATE.resolve(directory))) {
            return entries.sorted().toList();
        } catch (NoSuchFileException _) {
            return List.of();
        }
    }

    /** Returns the daemon's UUID, if it has ever needed one. */
    public static Optional<String> storedId() throws IOException {
        return value(STATE.resolve("glusterd.info"), "UUID");
    }

    /** Returns the UUID of the running daemon. */
    public static String id() throws IOException, InterruptedException {
        Gluster.LOCAL.run("pool", "list"); // the UUID is generated at its first use
        return storedId().orElseThrow(() -> new IOException("glusterd has no UUID"));
    }

    /** Returns the number of changes to a volume's definition that this server has seen, or 0. */
    public static long version(String volume) throws IOException {
        return value(STATE.resolve("vols/" + volume + "/info"), "version")
                .map(Long::parseLong)
                .orElse(0L);
    }

    private static Optional<String> value(Path file, String key) throws IOException {
        try {
            return Files.readAllLines(file).stream()
                    .filter(line -> line.startsWith(key + '='))
                    .map(line -> line.substring(key.length() + 1))
                    .findFirst();
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }
}
