package io.aplomb.databases.postgresql;

import io.aplomb.host.file.NamedFiles;
import io.aplomb.linux.ProcessStatus;
import io.aplomb.linux.ProcessTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A reader of the data directory, for which the server need not run. Thread-safe.
 *
 * <p>Source: PostgreSQL manual, "Database File Layout"; {@code ControlFileData} in pg_control.h.
 */
record DataDirectory(Installation installation) {
    private static final int STATE_OFFSET = 16;
    private static final int CHECKPOINT_OFFSET = 32;
    private static final int SHUT_DOWN = 1;
    private static final long FIRST_USER_OID = 16384;
    private static final int PORT_LINE = 3;
    private static final int SOCKET_LINE = 4;

    /** The running server, according to postmaster.pid. */
    record Postmaster(int pid, Path socket) {}

    Path resolve(String name) {
        return installation.data().resolve(name);
    }

    /** Returns the system identifier, or an empty text if there is no cluster. */
    String identity() throws IOException {
        return control().map(file -> Long.toUnsignedString(file.getLong(0))).orElse("");
    }

    /** Returns the location of the shutdown checkpoint, if the primary was shut down cleanly. */
    Optional<Lsn> shutdownCheckpoint() throws IOException {
        return control()
                .filter(file -> file.getInt(STATE_OFFSET) == SHUT_DOWN)
                .map(file -> new Lsn(file.getLong(CHECKPOINT_OFFSET)));
    }

    private Optional<ByteBuffer> control() throws IOException {
        Path file = resolve("global/pg_control");
        return Files.exists(file)
                ? Optional.of(ByteBuffer.wrap(NamedFiles.read(file)).order(ByteOrder.nativeOrder()))
                        .filter(bytes -> bytes.limit() >= CHECKPOINT_OFFSET + Long.BYTES)
                : Optional.empty();
    }

    boolean isEmpty() throws IOException {
        if (!Files.exists(installation.data())) {
            return true;
        }
        try (Stream<Path> entries = Files.list(installation.data())) {
            return entries.findAny().isEmpty();
        }
    }

    boolean isStandby() {
        return Files.exists(resolve("standby.signal"));
    }

    /** Returns whether there is anything that initdb does not create. */
    boolean hasUserData() throws IOException {
        if (identity().isEmpty()) {
            return !isEmpty();
        }
        try (Stream<Path> relations = Files.walk(resolve("base"), 2);
                Stream<Path> tablespaces = Files.list(resolve("pg_tblspc"))) {
            return Stream.concat(relations, tablespaces)
                    .map(each -> String.valueOf(each.getFileName()))
                    .anyMatch(
                            name ->
                                    name.matches("\\d{1,10}")
                                            && Long.parseLong(name) >= FIRST_USER_OID);
        } catch (UncheckedIOException changing) {
            return true;
        }
    }

    /** Returns whether there is a tablespace other than the built-in ones. */
    boolean hasTablespaces() throws IOException {
        if (!Files.isDirectory(resolve("pg_tblspc"))) {
            return false;
        }
        try (Stream<Path> tablespaces = Files.list(resolve("pg_tblspc"))) {
            return tablespaces.findAny().isPresent();
        }
    }

    /** Returns the number of replication slots that Aplomb does not manage. */
    long foreignSlots() throws IOException {
        try (Stream<Path> slots = Files.list(resolve("pg_replslot"))) {
            return slots.filter(
                            each ->
                                    !String.valueOf(each.getFileName())
                                            .startsWith(Upstream.SLOT_PREFIX))
                    .count();
        }
    }

    /** Returns the newest timeline of which there is a WAL segment. */
    int timeline() throws IOException {
        return segments().stream()
                .mapToInt(name -> Integer.parseInt(name.substring(0, 8), 16))
                .max()
                .orElse(1);
    }

    /** Returns the names of the WAL segments. */
    List<String> segments() throws IOException {
        try (Stream<Path> files = Files.list(resolve("pg_wal"))) {
            return files.map(each -> String.valueOf(each.getFileName()))
                    .filter(name -> name.matches("[0-9A-F]{24}"))
                    .sorted()
                    .toList();
        }
    }

    /** Returns the content of a timeline's history file, which is empty for the first timeline. */
    String history(int timeline) throws IOException {
        Path file = resolve(TimelineHistory.file(timeline));
        return Files.exists(file) ? new String(NamedFiles.read(file), StandardCharsets.UTF_8) : "";
    }

    /** Returns the server that runs on this directory, once it has opened its socket. */
    Optional<Postmaster> postmaster() {
        try {
            byte[] content = NamedFiles.read(resolve("postmaster.pid"));
            List<String> lines = new String(content, StandardCharsets.UTF_8).lines().toList();
            if (lines.size() <= SOCKET_LINE || lines.get(SOCKET_LINE).isBlank()) {
                return Optional.empty();
            }
            Path socket = Path.of(lines.get(SOCKET_LINE), ".s.PGSQL." + lines.get(PORT_LINE));
            return ProcessTable.running(Integer.parseInt(lines.getFirst()))
                    .filter(this::isServerProcess)
                    .map(process -> new Postmaster(process.pid(), socket));
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Returns whether a process belongs to the server. All of them work in the data directory. */
    boolean isServerProcess(ProcessStatus process) {
        Path proc = Path.of("/proc/" + process.pid());
        try {
            return Set.of("postgres", "postmaster").contains(process.name())
                    && Files.isSameFile(proc.resolve("cwd"), installation.data());
        } catch (IOException _) {
            return false;
        }
    }
}
