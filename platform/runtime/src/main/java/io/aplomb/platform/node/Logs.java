package io.aplomb.platform.node;

import io.aplomb.host.rpc.Operations;
import io.aplomb.host.time.Loop;
import io.aplomb.platform.compile.LogFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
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

    private final LogArchive archive = new LogArchive(DIRECTORY.resolve("archive"));
    private final OutputLogs output = new OutputLogs(DIRECTORY, archive);
    private final AccessLog access;
    private final Loop follower =
            new Loop("access-log", this::follow, this::pauseMs).onPlatformThread();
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

    /** Starts the threads, unless they have been started. Does not block. */
    public void start() {
        output.start();
        follower.start();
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
        try {
            access.close();
        } catch (IOException failed) {
            LOG.debug("cannot close the access log: {}", failed.getMessage());
        }
    }
}
