package io.aplomb.platform.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The TCP sockets of this machine, from the tables that proc_net(5) describes. */
final class TcpSockets {
    private static final String ESTABLISHED = "01";
    private static final String LISTENING = "0A";
    private static final int LOCAL_ADDRESS = 1;
    private static final int STATE = 3;
    private static final int INODE = 9;

    private TcpSockets() {}

    static int connections(int port) throws IOException {
        return inodes(port, ESTABLISHED).size();
    }

    private static List<String> inodes(int port, String state) throws IOException {
        String suffix = ":%04X".formatted(port);
        List<String> inodes = new ArrayList<>();
        for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
            if (Files.exists(table)) {
                try (Stream<String> lines = Files.lines(table)) {
                    lines.skip(1)
                            .map(line -> List.of(line.strip().split("\\s+", -1)))
                            .filter(
                                    fields ->
                                            fields.get(LOCAL_ADDRESS).endsWith(suffix)
                                                    && fields.get(STATE).equals(state))
                            .forEach(fields -> inodes.add(fields.get(INODE)));
                }
            }
        }
        return inodes;
    }

    /**
     * Returns the processes that listen on a port. The daemon and systemd hold listening sockets on
     * behalf of others, and are left out.
     *
     * @throws IOException if there is none
     */
    static List<ProcessHandle> listeners(int port) throws IOException {
        Set<String> sockets =
                inodes(port, LISTENING).stream()
                        .map(inode -> "socket:[" + inode + "]")
                        .collect(Collectors.toSet());
        List<ProcessHandle> listeners =
                ProcessHandle.allProcesses()
                        .filter(each -> each.pid() != 1 && !each.equals(ProcessHandle.current()))
                        .filter(each -> holds(each.pid(), sockets))
                        .toList();
        if (listeners.isEmpty()) {
            throw new IOException("no process listens on port " + port);
        }
        return listeners;
    }

    private static boolean holds(long pid, Set<String> sockets) {
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/" + pid + "/fd"))) {
            return descriptors.map(TcpSockets::target).anyMatch(sockets::contains);
        } catch (IOException | UncheckedIOException exited) {
            return false;
        }
    }

    private static String target(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException closed) {
            return "";
        }
    }
}
