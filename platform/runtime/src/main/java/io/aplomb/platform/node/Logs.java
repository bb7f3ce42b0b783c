package io.aplomb.platform.node;

import io.aplomb.cluster.model.Element;
import io.aplomb.host.rpc.Operations;
import io.aplomb.host.time.Loop;
import io.aplomb.host.time.SystemClock;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.compile.LogFiles;
import io.aplomb.platform.model.LogServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The logs of a platform on this machine: the applications' output, and the requests. Thread-safe.
 */
public final class Logs implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Logs.class);
    private static final Path DIRECTORY = Path.of(LogFiles.OUTPUT);

    /** The balancer's file holds about 40,000 lines. */
    private static final int BUSY_LINES = 2_000;

    private static final long BUSY_PAUSE_MS = 200;
    private static final long PAUSE_MS = 2_000;

    private static final Path FORWARDED = DIRECTORY.resolve("forwarded");
    private static final Duration FORWARD_PAUSE = Duration.ofSeconds(5);
    private static final Duration FORWARD_RETRY = Duration.ofSeconds(20);

    /** A restart of the syslog server is no problem of the platform. */
    private static final long FORWARD_PATIENCE_MS = Duration.ofMinutes(5).toMillis();

    private final LogArchive archive = new LogArchive(DIRECTORY.resolve("archive"));
    private final OutputLogs output = new OutputLogs(DIRECTORY, archive, this::checkPath);
    private final AccessLog access;
    private final Loop follower =
            new Loop("access-log", this::follow, this::pauseMs).onPlatformThread();
    private final Loop forwarding =
            new Loop("syslog", this::forward, this::forwardPauseMs)
                    .onPlatformThread()
                    .retryingAfter(FORWARD_RETRY);
    private volatile @Nullable Element cib;
    private volatile @Nullable LogForwarder forwarder;
    private volatile long forwardedMs = SystemClock.nowMs();
    private volatile boolean hasDirectory;
    private volatile boolean busy;

    /** The receiver of the requests. Its methods must not block. */
    public interface Listener {
        /** Receives each line of the access log once. */
        void request(LogLine line);

        /** Learns that the balancer has overwritten lines before they were read. */
        void missedRequests();
    }

    /** Prepares the logs, without touching a file. */
    public Logs(Listener listener) {
        access = new AccessLog(Path.of(LogFiles.ACCESS), DIRECTORY, archive, listener);
    }

    /** Creates a directory that only root can enter. */
    public static void createDirectory(Path directory) throws IOException {
        LocalSystem.own(directory, List.of("root"));
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
    }

    /** Adds the handler of the queries. */
    public void addHandlers(Operations operations) {
        operations.on(ApplicationClient.LOGS, query -> read(query).toArray(LogLine[]::new));
    }

    private List<LogLine> read(LogQuery query) throws IOException, InterruptedException {
        if (!query.source().equals(LogQuery.ACCESS)) {
            return output.read(query);
        }
        catchUp();
        return access.read(query);
    }

    /**
     * Takes the cluster's present configuration, and starts the threads unless they have been
     * started. Does not block.
     */
    public void configure(String machine, Element present) {
        if (server().isEmpty()) {
            forwardedMs = SystemClock.nowMs();
        }
        cib = present;
        output.start();
        follower.start();
        if (server().isPresent()) {
            forwarder =
                    Objects.requireNonNullElseGet(
                            forwarder, () -> new LogForwarder(FORWARDED, this::read, machine));
            forwarding.start();
            forwarding.resume();
        }
    }

    private String checkPath(String application) {
        Element known = cib;
        return known == null ? "" : LogQuery.Filter.checkPath(Instance.of(known, application));
    }

    private Optional<LogServer> server() {
        return Optional.ofNullable(cib).flatMap(LogServer::in);
    }

    private long forwardPauseMs() {
        return server().isPresent() ? FORWARD_PAUSE.toMillis() : Loop.UNTIL_WOKEN;
    }

    private void forward() throws IOException {
        Optional<LogServer> server = server();
        if (server.isEmpty()) {
            Objects.requireNonNull(forwarder).reset();
        } else if (hasDirectory) {
            long nowUs = nowUs();
            catchUp();
            Objects.requireNonNull(forwarder).send(server.get(), nowUs);
        }
        forwardedMs = SystemClock.nowMs();
    }

    private void read(Window window, LogArchive.Sink sink) throws IOException {
        output.read(window, sink);
        access.read(window, sink);
    }

    /** Returns why the syslog server has not been getting the lines. Does not block. */
    public Optional<String> problem() {
        String reason = forwarding.problem();
        return server().filter(_ ->
                        !reason.isEmpty()
                                && SystemClock.nowMs() - forwardedMs > FORWARD_PATIENCE_MS)
                .map(it ->
                        "cannot send the logs to %s, port %d: %s"
                                .formatted(it.host(), it.port(), reason));
    }

    private long pauseMs() {
        return busy ? BUSY_PAUSE_MS : PAUSE_MS;
    }

    private void follow() throws IOException {
        if (!hasDirectory) {
            createDirectory(DIRECTORY);
            hasDirectory = true;
        }
        busy = access.follow(nowUs()) > BUSY_LINES * pauseMs() / PAUSE_MS;
    }

    /** Reads the newest requests. A full disk must not keep the others from being shown. */
    public void catchUp() {
        try {
            int _ = hasDirectory ? access.follow(nowUs()) : 0;
        } catch (IOException failed) {
            LOG.debug("cannot copy the access log: {}", failed.getMessage());
        }
    }

    private static long nowUs() {
        return TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis());
    }

    /** Deletes the old lines. */
    public void expire() throws IOException, InterruptedException {
        output.updateAll();
        archive.expire(nowUs());
    }

    @Override
    public void close() {
        output.close();
        follower.stop();
        forwarding.stop();
        try {
            access.close();
        } catch (IOException failed) {
            LOG.debug("cannot close the access log: {}", failed.getMessage());
        }
    }
}
