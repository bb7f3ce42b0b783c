package io.aplomb.platform.node;

import io.aplomb.host.time.Loop;
import io.aplomb.linux.DirectoryEvents;
import io.aplomb.linux.Poller;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The output of the applications on this machine. Programs write their files directly, so they
 * never wait for the daemon. A thread that sleeps until one is written dates the lines and limits
 * the sizes. Thread-safe.
 */
final class OutputLogs implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OutputLogs.class);
    private static final String SUFFIX = ".log";

    /** The least time between two updates, and therefore the precision of a line's time. */
    private static final long PAUSE_MS = 250;

    private final Path directory;
    private final LogArchive archive;
    private final UnaryOperator<String> checkPaths;
    private final Loop loop =
            new Loop("application-logs", this::watch, () -> PAUSE_MS).onPlatformThread();
    private final AtomicBoolean started = new AtomicBoolean();
    private final Object waking = new Object();
    private @Nullable Poller poller; // guarded by waking
    private long lastUs;

    /**
     * @param checkPaths gives the path of an application's health check, or an empty text
     */
    OutputLogs(Path directory, LogArchive archive, UnaryOperator<String> checkPaths) {
        this.checkPaths = checkPaths;
        this.archive = archive;
        this.directory = directory;
    }

    /** Starts the thread, unless it has been started. Does not block. */
    void start() {
        if (!started.getAndSet(true)) {
            loop.start();
        }
    }

    /** Returns only if the directory is removed, or the kernel has dropped events. */
    private void watch() throws IOException, InterruptedException {
        Logs.createDirectory(directory);
        try (Poller own = Poller.open();
                DirectoryEvents events = DirectoryEvents.open()) {
            try {
                use(own);
                int _ = events.watchWrites(directory.toString());
                updateAll();
                while (!loop.isStopped() && updateWritten(events)) {
                    Thread.sleep(PAUSE_MS);
                    var _ = own.await(List.of(events.fd()), -1);
                }
            } finally {
                use(null);
            }
        }
    }

    private boolean updateWritten(DirectoryEvents events) throws IOException, InterruptedException {
        Set<String> written = new TreeSet<>();
        for (DirectoryEvents.Event event : events.take()) {
            if (!(event instanceof DirectoryEvents.Event.Changed changed)) {
                return false;
            }
            written.add(changed.name());
        }
        update(written.stream().filter(name -> name.endsWith(SUFFIX)).toList());
        return true;
    }

    private void use(@Nullable Poller current) {
        synchronized (waking) {
            poller = current;
        }
    }

    /** A failure for one file, as on a full disk, must not keep the others from being rotated. */
    private synchronized void update(List<String> names) throws InterruptedException {
        lastUs = Math.max(lastUs + 1, TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis()));
        for (String name : names) {
            try {
                new OutputFile(directory.resolve(name)).update(lastUs, archive, () -> kept(name));
            } catch (IOException failed) {
                LOG.debug("cannot update {}: {}", name, failed.getMessage());
            }
        }
    }

    /** Leaves out a server's lines about health checks that have succeeded. */
    private Predicate<LogLine> kept(String name) {
        String path =
                source(name).startsWith("server")
                        ? checkPaths.apply(name.substring(0, name.indexOf('.')))
                        : "";
        Predicate<String> test = new LogQuery.Filter(Long.MAX_VALUE, "", "", 0, path).compile();
        return line -> test.test(line.text());
    }

    /**
     * Passes on the lines of a period that has ended, with the source {@code APPLICATION.SOURCE}.
     * The receiver may block.
     */
    void read(Window window, LogArchive.Sink sink) throws IOException {
        List<LogArchive.Lines> newer = new ArrayList<>();
        List<LogArchive.Segment> older;
        synchronized (this) {
            for (String name : names("")) {
                OutputFile file = new OutputFile(directory.resolve(name));
                newer.add(
                        LogArchive.copy(
                                stem(name), copy -> file.read(window, copy.only(kept(name)))));
            }
            older = archive.segments().reversed();
        }
        for (LogArchive.Segment each : older) {
            if (each.log().endsWith(SUFFIX)) {
                each.read(stem(each.log()), window, sink);
            }
        }
        for (LogArchive.Lines each : newer) {
            each.forEach(sink);
        }
    }

    private static String stem(String name) {
        return name.substring(0, name.length() - SUFFIX.length());
    }

    private List<String> names(String prefix) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(each -> directory.relativize(each).toString())
                    .filter(name -> name.startsWith(prefix) && name.endsWith(SUFFIX))
                    .sorted()
                    .toList();
        }
    }

    /** Also archives the old lines of programs that have stopped writing. */
    void updateAll() throws IOException, InterruptedException {
        update(names(""));
    }

    /** Returns the lines of a query. Lines that are written afterwards get later times. */
    List<LogLine> read(LogQuery query) throws IOException, InterruptedException {
        String prefix = query.application() + "." + query.source();
        NewestLines found = new NewestLines(query, _ -> true);
        List<LogArchive.Segment> older;
        synchronized (this) {
            List<String> names = names(prefix);
            update(names);
            for (String name : names) {
                new OutputFile(directory.resolve(name)).read(source(name), found);
            }
            older = archive.segments();
        }
        for (LogArchive.Segment each : older) {
            if (each.log().startsWith(prefix) && each.log().endsWith(SUFFIX)) {
                each.read(source(each.log()), found);
            }
        }
        return found.result();
    }

    private static String source(String name) {
        return stem(name).substring(stem(name).indexOf('.') + 1);
    }

    @Override
    public void close() {
        loop.stop();
        try {
            synchronized (waking) {
                if (poller != null) {
                    poller.wake();
                }
            }
        } catch (IOException failed) {
            LOG.warn("cannot stop watching {}: {}", directory, failed.getMessage());
        }
    }
}
