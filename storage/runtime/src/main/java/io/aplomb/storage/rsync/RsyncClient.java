package io.aplomb.storage.rsync;

import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.host.control.MachineStreams;
import io.aplomb.host.process.ProcessRunner;
import io.aplomb.host.rpc.Call;
import io.aplomb.storage.mirror.Mirror;
import io.aplomb.storage.mirror.MirrorOption;
import io.aplomb.storage.mirror.MirrorSettings;
import io.aplomb.storage.mirror.Run;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The target's side of a run: an rsync that pulls from the source through a stream between the
 * daemons. It runs one rsync at a time; {@link #progress} may be called from any thread.
 */
public final class RsyncClient {

    /** The name of the subdirectory of a mirror that is never copied. */
    public static final String METADATA = ".aplomb-mirror";

    /** Exit statuses of rsync(1) that do not make a run fail. */
    private static final int FILES_VANISHED = 24;

    private static final int DELETIONS_LIMITED = 25;

    private static final int PARTIAL_TRANSFER = 23;

    private static final int GREETING_TIMEOUT_MS = 30_000;
    private static final double MIB = 1 << 20;

    /**
     * Moves the stream to descriptors 3 and 4, where the remote shell finds it, and rsync's own
     * output to standard error.
     */
    private static final List<String> WRAPPER =
            List.of("/bin/sh", "-c", "exec 3<&0 4>&1 </dev/null >&2; exec \"$@\"", "sh");

    /** Like ssh, it exits when the other side has closed the stream. rsync waits for that. */
    private static final String REMOTE_SHELL =
            "sh -c 'exec 2>/dev/null 5<&0; cat <&5 >&4 & exec cat <&3' sh";

    /**
     * The times are compared in nanoseconds, or a second change within a second would be missed.
     */
    private static final List<String> OPTIONS =
            List.of(
                    "--archive",
                    "--acls",
                    "--xattrs",
                    "--sparse",
                    "--numeric-ids",
                    "--blocking-io",
                    "--modify-window=-1",
                    "--no-human-readable",
                    "--stats",
                    "--out-format=%i",
                    "--outbuf=line",
                    "--timeout=" + RsyncServer.TIMEOUT_S);

    private static final List<String> MIRROR_OPTIONS =
            List.of(
                    "--hard-links",
                    "--compress",
                    "--exclude=/" + METADATA,
                    "--exclude=/lost+found");

    private final MachineStreams streams;
    private final AgentPaths paths;
    private volatile @Nullable Transfer transfer;

    /**
     * The request for a run that copies only the {@link Changes} since an earlier one.
     *
     * @param base the {@link Changes#id} of that run, or an empty text
     * @param list a private file for the names
     */
    public record Since(String base, Path list) {}

    /** The outcome of a run, with the source's answer to a {@link Since}. */
    public record Result(RsyncReport report, Optional<Changes> changes) {}

    private record Connection(Socket socket, Optional<Changes> changes) {}

    private record Transfer(String sender, Tunnel tunnel, RsyncReport report, long startNs) {}

    public RsyncClient(MachineStreams streams, AgentPaths paths) {
        this.streams = streams;
        this.paths = paths;
    }

    /** Returns the path of rsync. */
    public static String program(AgentPaths paths) throws IOException {
        return ProcessRunner.find("rsync", paths.searchPath())
                .map(Path::toString)
                .orElseThrow(
                        () -> new IOException("rsync is not installed; install the package rsync"));
    }

    /**
     * Runs rsync with the first node of the source that serves the run's epoch.
     *
     * @param online the nodes that can be asked
     * @throws IOException if none does, or rsync fails
     */
    public Result pull(
            Mirror mirror,
            Set<String> online,
            Run run,
            List<String> options,
            Path destination,
            Optional<Since> since)
            throws IOException, InterruptedException {
        List<String> problems = new ArrayList<>();
        for (String node : mirror.source().nodes()) {
            Connection connection;
            try {
                connection = connectInterruptibly(mirror, online, node, run, since);
            } catch (IOException refused) {
                problems.add(node + ": " + refused.getMessage());
                continue;
            }
            try (Socket socket = connection.socket()) {
                List<String> all = new ArrayList<>(options);
                all.addAll(selection(connection.changes().flatMap(Changes::paths), since));
                try (Tunnel tunnel =
                        new Tunnel(socket, command(mirror.settings(), all, destination), paths)) {
                    return new Result(
                            await(new Transfer(node, tunnel, new RsyncReport(), System.nanoTime())),
                            connection.changes());
                }
            }
        }
        throw new IOException(String.join("; ", problems));
    }

    /**
     * Copies a tree that is in use from an open stream to an {@link RsyncServer}. Single files may
     * fail, so the caller must compare the result.
     *
     * @return the first error of such a file, or an empty text
     */
    public String copyChanging(String sender, Socket socket, List<String> options, Path destination)
            throws IOException, InterruptedException {
        try (Tunnel tunnel = new Tunnel(socket, command(options, destination), paths)) {
            RsyncReport report = new RsyncReport();
            transfer = new Transfer(sender, tunnel, report, System.nanoTime());
            int status = tunnel.await(report::add);
            if (status != 0 && status != FILES_VANISHED && status != PARTIAL_TRANSFER) {
                throw new IOException(problem(status, report.firstError()));
            }
            return report.firstError();
        } finally {
            transfer = null;
        }
    }

    /** Returns the bytes that the running rsync has received, or 0. */
    public long receivedBytes() {
        return Optional.ofNullable(transfer).map(each -> each.tunnel().receivedBytes()).orElse(0L);
    }

    private static List<String> selection(Optional<List<String>> changed, Optional<Since> since)
            throws IOException {
        if (changed.isEmpty()) {
            return List.of();
        }
        Path list = Files.write(since.orElseThrow().list(), TreeListing.fileList(changed.get()));
        return List.of("--files-from=" + list, "--from0", "--ignore-missing-args", "--checksum");
    }

    private List<String> command(MirrorSettings settings, List<String> options, Path destination)
            throws IOException {
        List<String> all = new ArrayList<>(MIRROR_OPTIONS);
        settings.excluded().forEach(pattern -> all.add("--filter=exclude " + pattern));
        if (settings.number(MirrorOption.BANDWIDTH) != Long.MAX_VALUE) {
            all.add("--bwlimit=" + settings.number(MirrorOption.BANDWIDTH));
        }
        all.addAll(options);
        return command(all, destination);
    }

    private List<String> command(List<String> options, Path destination) throws IOException {
        List<String> command = new ArrayList<>(WRAPPER);
        command.addAll(List.of(program(paths), "--rsh=" + REMOTE_SHELL));
        command.addAll(OPTIONS);
        command.addAll(options);
        command.addAll(List.of("source::" + RsyncServer.MODULE + "/", destination + "/"));
        return command;
    }

    /**
     * Connects to the source on a virtual thread. Only on a virtual thread does an interrupt end
     * the wait for a dead node.
     */
    private Connection connectInterruptibly(
            Mirror mirror, Set<String> online, String node, Run run, Optional<Since> since)
            throws IOException, InterruptedException {
        CompletableFuture<Connection> opened = new CompletableFuture<>();
        Thread connecting =
                Thread.ofVirtual()
                        .start(() -> {
                            try {
                                Connection connection = connect(mirror, online, node, run, since);
                                if (!opened.complete(connection)) {
                                    connection.socket().close();
                                }
                            } catch (IOException | RuntimeException failed) {
                                opened.completeExceptionally(failed);
                            }
                        });
        try {
            return opened.get();
        } catch (ExecutionException failed) {
            throw new IOException(opened.exceptionNow().getMessage(), failed);
        } catch (InterruptedException interrupted) {
            connecting.interrupt();
            if (!opened.cancel(false) && opened.state() == Future.State.SUCCESS) {
                opened.resultNow().socket().close();
            }
            throw interrupted;
        }
    }

    private Connection connect(
            Mirror mirror, Set<String> online, String node, Run run, Optional<Since> since)
            throws IOException {
        if (!online.contains(node)) {
            throw new IOException("the node is not known to be online");
        }
        var request =
                new RsyncServer.RunRequest(
                        mirror.name(), run.attempt(), since.map(each -> each.base()));
        Socket socket = streams.open(node, Call.of(RsyncServer.RUN, request));
        try {
            socket.setSoTimeout(GREETING_TIMEOUT_MS);
            RsyncServer.Greeting greeting = RsyncServer.Greeting.receive(socket);
            if (!greeting.problem().isEmpty()) {
                throw new IOException(greeting.problem());
            }
            if (greeting.epoch() != run.epoch()) {
                throw new IOException(
                        "it is the source of epoch %d, not %d"
                                .formatted(greeting.epoch(), run.epoch()));
            }
            socket.setSoTimeout(RsyncServer.TIMEOUT_S * 1000);
            return new Connection(
                    socket,
                    since.isPresent() ? Optional.of(Changes.receive(socket)) : Optional.empty());
        } catch (IOException failed) {
            socket.close();
            throw failed;
        }
    }

    private RsyncReport await(Transfer started) throws IOException, InterruptedException {
        transfer = started;
        try {
            RsyncReport report = started.report();
            int status = started.tunnel().await(report::add);
            if (status != 0
                    && status != FILES_VANISHED
                    && status != DELETIONS_LIMITED
                    && report.skippedDeletions() == 0) {
                throw new IOException(problem(status, report.firstError()));
            }
            return report;
        } finally {
            transfer = null;
        }
    }

    /** A source does not send the errors that it meets while it lists its files. */
    private static String problem(int status, String firstError) {
        if (status == PARTIAL_TRANSFER && firstError.startsWith("rsync error:")) {
            return "the source could not read some files, or they were deleted while it listed them";
        }
        return firstError.isEmpty() ? "rsync has exited with status " + status : firstError;
    }

    /** Returns the node from which rsync is reading. */
    public Optional<String> sender() {
        return Optional.ofNullable(transfer).map(Transfer::sender);
    }

    /** Describes the running rsync, or returns empty if there is none or it has just begun. */
    public String progress() {
        Transfer now = transfer;
        long seconds =
                now == null ? 0 : TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - now.startNs());
        if (now == null || seconds == 0) {
            return "";
        }
        double mib = now.tunnel().receivedBytes() / MIB;
        return String.format(
                Locale.ROOT,
                "%d files, %.1f MiB received in %d s, %.1f MiB/s",
                now.report().changes(),
                mib,
                seconds,
                mib / seconds);
    }
}
