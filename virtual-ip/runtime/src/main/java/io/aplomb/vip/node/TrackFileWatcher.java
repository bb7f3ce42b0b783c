package io.aplomb.vip.node;

import io.aplomb.linux.DirectoryEvents;
import io.aplomb.linux.DirectoryEvents.Event;
import io.aplomb.linux.Poller;
import io.aplomb.linux.SystemCallException;
import io.aplomb.vip.model.TrackFile;
import io.aplomb.vip.vrrp.track.TrackStatus;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watcher that reads the value of each {@code track_file}, and rereads it on its own thread
 * whenever the file is written, moved or deleted. As in keepalived, a missing file counts as 0. A
 * value out of range is logged and ignored.
 */
final class TrackFileWatcher implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(TrackFileWatcher.class);

    /** Number of bytes read from the start of a file, the same as in keepalived. */
    private static final int READ_BYTES = 128;

    /** Retry interval for watching a directory that does not exist yet. */
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long STOP_TIMEOUT_MS = 5_000;

    private final List<Tracked> all = new ArrayList<>();
    private final BiConsumer<String, TrackStatus> listener;
    private final DirectoryEvents events;
    private final Poller poller;
    private final Map<Integer, Path> watched = new HashMap<>();
    private final Set<Path> missing = new HashSet<>();
    private final Thread thread;
    private volatile boolean stopping;

    /** Tracked file with its last reported value. */
    private static final class Tracked {
        private final TrackFile file;
        private final Path path;
        private TrackStatus reported = TrackStatus.UNKNOWN;

        Tracked(TrackFile file) {
            this.file = file;
            this.path = Path.of(file.path()).toAbsolutePath();
        }

        Path directory() {
            Path parent = path.getParent();
            return parent == null ? path : parent;
        }
    }

    /**
     * Creates the watcher without starting it.
     *
     * @param listener receives a file's name and value on each change: initially on the thread that
     *     calls {@link #start}, then on the watcher's thread
     */
    TrackFileWatcher(List<TrackFile> files, BiConsumer<String, TrackStatus> listener)
            throws SystemCallException {
        files.forEach(file -> all.add(new Tracked(file)));
        this.listener = listener;
        this.events = DirectoryEvents.open();
        this.poller = Poller.open();
        this.thread = Thread.ofPlatform().name("vrrp-files").daemon().unstarted(this::run);
    }

    /**
     * Initializes files that have {@code init_file}, reports all values and starts watching.
     *
     * @param first false after a reload, which never overwrites an existing file
     */
    void start(boolean first) {
        for (Tracked each : all) {
            initialise(each, first);
            missing.add(each.directory());
        }
        watchMissing();
        all.forEach(this::read);
        thread.start();
    }

    private static void initialise(Tracked each, boolean first) {
        TrackFile.InitialValue initial = each.file.initial();
        boolean overwrite = initial != null && initial.overwrite() && first;
        if (initial == null || (!overwrite && Files.exists(each.path))) {
            return;
        }
        try {
            Files.writeString(each.path, initial.value() + "\n");
        } catch (IOException e) {
            LOG.error("{}: init_file: {}", each.file.position(), e.toString());
        }
    }

    private void run() {
        try {
            while (!stopping) {
                long timeoutNs = missing.isEmpty() ? -1 : RETRY_NS;
                poller.await(List.of(events.fd()), timeoutNs);
                events.take().forEach(this::onEvent);
                if (watchMissing()) {
                    all.forEach(this::read);
                }
            }
        } catch (SystemCallException failure) {
            LOG.error("tracked files are no longer watched: {}", failure.getMessage());
        }
    }

    private void onEvent(Event event) {
        switch (event) {
            case Event.Changed(int watch, String name) -> {
                Path directory = watched.get(watch);
                if (directory != null) {
                    Path path = directory.resolve(name);
                    all.stream().filter(each -> each.path.equals(path)).forEach(this::read);
                }
            }
            case Event.DirectoryGone(int watch) -> {
                Path directory = watched.remove(watch);
                if (directory != null) {
                    missing.add(directory);
                    all.forEach(this::read);
                }
            }
            case Event.Lost() -> all.forEach(this::read);
        }
    }

    /** Tries to watch the missing directories, and returns whether any of them now exists. */
    private boolean watchMissing() {
        boolean found = false;
        for (Path directory : List.copyOf(missing)) {
            try {
                watched.put(events.watch(directory.toString()), directory);
                missing.remove(directory);
                found = true;
            } catch (SystemCallException e) {
                LOG.debug("cannot watch {} yet: {}", directory, e.getMessage());
            }
        }
        return found;
    }

    private void read(Tracked each) {
        OptionalInt number = number(each);
        if (number.isEmpty()) {
            return;
        }
        TrackStatus status = new TrackStatus.Value(number.getAsInt());
        if (!status.equals(each.reported)) {
            each.reported = status;
            LOG.info("file {} holds {}", each.file.name(), number.getAsInt());
            listener.accept(each.file.name(), status);
        }
    }

    private static OptionalInt number(Tracked each) {
        try (InputStream in = Files.newInputStream(each.path)) {
            String text = new String(in.readNBytes(READ_BYTES), StandardCharsets.ISO_8859_1);
            OptionalInt number = TrackFileValueParser.of(text);
            if (number.isEmpty()) {
                LOG.warn("{} holds a number out of range; ignored", each.path);
            }
            return number;
        } catch (NoSuchFileException absent) {
            return OptionalInt.of(0);
        } catch (IOException e) {
            LOG.warn("cannot read {}: {}; it counts as 0", each.path, e.toString());
            return OptionalInt.of(0);
        }
    }

    /** Stops the thread and waits for it. */
    @Override
    public void close() {
        stopping = true;
        try {
            poller.wake();
            thread.join(STOP_TIMEOUT_MS);
        } catch (SystemCallException e) {
            LOG.debug("the file watcher has already stopped: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (!thread.isAlive()) {
            events.close();
            poller.close();
        }
    }
}
