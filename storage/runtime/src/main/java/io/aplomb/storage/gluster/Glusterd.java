package io.aplomb.storage.gluster;

import io.aplomb.linux.ProcessTable;
import io.aplomb.storage.program.Program;
import io.aplomb.storage.volume.GlusterReply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** Gluster's management daemon on this machine. It starts the bricks, which outlive it. */
public final class Glusterd {
    private static final Path STATE = Path.of("/var/lib/glusterd");
    private static final Path PID_FILE = Path.of("/run/glusterd.pid");
    private static final Object START_LOCK = new Object();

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
            if (Files.isDirectory(Path.of("/run/systemd/system"))) {
                Program.SYSTEMCTL.run("start", "glusterd");
            } else {
                Program.GLUSTERD.run("-p", PID_FILE.toString());
            }
            return true;
        }
    }

    private static boolean isRunning() throws IOException {
        // One that was started by hand has no PID file.
        return Program.process(PID_FILE, "glusterd").isPresent()
                || ProcessTable.pids().stream()
                        .filter(
                                pid ->
                                        ProcessTable.find(pid)
                                                .filter(each -> each.name().equals("glusterd"))
                                                .isPresent())
                        .anyMatch(pid -> ProcessTable.running(pid).isPresent());
    }

    /** Returns the UUID of the running daemon. */
    public static String id() throws IOException, InterruptedException {
        GlusterReply _ =
                Gluster.LOCAL.run("pool", "list"); // the UUID is generated at its first use
        return value(STATE.resolve("glusterd.info"), "UUID")
                .orElseThrow(() -> new IOException("glusterd has no UUID"));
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
