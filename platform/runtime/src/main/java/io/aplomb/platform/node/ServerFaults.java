package io.aplomb.platform.node;

import io.aplomb.api.event.EventKind;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.process.ProcessRunner;
import io.aplomb.linux.TcpTable;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The faults that a drill causes in the server that listens on a port. Thread-safe. */
final class ServerFaults {
    private static final Logger LOG = LoggerFactory.getLogger(ServerFaults.class);

    private static final long MAX_HANG_MS = 60_000;

    /** One process suspends and resumes the server, so that nothing else must stay alive. */
    private static final String HANG =
            "exec >/dev/null 2>&1; trap '' TERM HUP; kill -STOP \"$@\"; sleep \"$0\"; kill -CONT \"$@\"";

    private ServerFaults() {}

    static void kill(int port) throws IOException {
        List<ProcessHandle> listeners = listeners(port);
        announce("kills", port);
        listeners.forEach(ProcessHandle::destroyForcibly);
    }

    static void hang(int port, long durationMs) throws IOException {
        String seconds = BigDecimal.valueOf(Math.clamp(durationMs, 0, MAX_HANG_MS), 3).toString();
        List<String> command = new ArrayList<>(List.of("sh", "-c", HANG, seconds));
        listeners(port).stream()
                .flatMap(each -> Stream.concat(Stream.of(each), each.descendants()))
                .distinct()
                .forEach(each -> command.add(Long.toString(each.pid())));
        announce("suspends", port);
        Thread.ofVirtual().start(() -> run(command));
    }

    /** The limit is long, because a script that is killed would leave the server suspended. */
    private static void run(List<String> command) {
        try {
            ProcessRunner.Result _ = new ProcessRunner(command).run(1, TimeUnit.DAYS);
        } catch (IOException | InterruptedException failed) {
            LOG.warn("the drill cannot suspend a server: {}", failed.getMessage());
        }
    }

    /** Records an event, which the timeline shows as the cause of what follows. */
    private static void announce(String verb, int port) {
        try (EventJournal events = EventJournal.open(System.getenv(), "drill")) {
            String title =
                    "aplomb drill %s the server on %s:%d"
                            .formatted(verb, EventJournal.nodeName(System.getenv()), port);
            events.emit(EventKind.ACT, title, "", Map.of());
        }
    }

    /**
     * Returns the processes that listen on a port. The daemon and systemd hold listening sockets on
     * behalf of others, and are left out.
     *
     * @throws IOException if there is none
     */
    private static List<ProcessHandle> listeners(int port) throws IOException {
        List<ProcessHandle> listeners =
                TcpTable.listeners(port).stream()
                        .filter(pid -> pid != 1 && pid != ProcessHandle.current().pid())
                        .flatMap(pid -> ProcessHandle.of(pid).stream())
                        .toList();
        if (listeners.isEmpty()) {
            throw new IOException("no process listens on port " + port);
        }
        return listeners;
    }
}
