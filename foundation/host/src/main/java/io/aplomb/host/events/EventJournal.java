package io.aplomb.host.events;

import io.aplomb.api.event.Event;
import io.aplomb.api.event.EventKind;
import io.aplomb.api.event.EventSink;
import io.aplomb.api.event.EventTime;
import io.aplomb.api.event.Measurement;
import io.aplomb.host.process.ThisComputer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the events of one process. Callers neither lock nor wait for the disk: a dedicated thread
 * writes from a bounded queue. Events that do not fit are dropped and counted, and the count is
 * recorded later. Thread-safe.
 */
public final class EventJournal implements EventSink, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.events");

    /** Far more than a failover produces; bounds the memory used while the disk hangs. */
    private static final int MAX_WAITING = 4096;

    private static final Duration FLUSH_TIMEOUT = Duration.ofMillis(500);
    private static final String BOOT = "/proc/sys/kernel/random/boot_id";

    /** The environment variable that overrides the host name as the machine's name. */
    public static final String NODE = "APLOMB_NODE";

    private final String boot = line(Path.of(BOOT));
    private final String node;
    private final String component;
    private final Queue<Event> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waitingCount = new AtomicInteger();
    private final AtomicLong lost = new AtomicLong();
    private final @Nullable Thread writer;
    private volatile boolean closed;

    /**
     * @param file null to discard all events
     */
    private EventJournal(@Nullable EventFile file, String node, String component) {
        this.node = node;
        this.component = component;
        this.writer =
                file == null
                        ? null
                        : Thread.ofPlatform().daemon().name("events").start(() -> write(file));
    }

    /**
     * Starts recording in the directory given by the environment. If that fails, the process keeps
     * running without a timeline.
     *
     * @param component the kind of process, such as {@code proxy} or {@code vrrp}
     */
    public static EventJournal open(Map<String, String> environment, String component) {
        EventFile file = null;
        try {
            Optional<Path> directory = EventDirectory.of(environment);
            file = directory.isEmpty() ? null : EventFile.open(directory.get(), component);
        } catch (IOException refused) {
            LOG.debug("no timeline is written: {}", refused.toString());
        }
        return new EventJournal(file, nodeName(environment), component);
    }

    /** Returns the machine's name: {@code APLOMB_NODE}, or else the host name. */
    public static String nodeName(Map<String, String> environment) {
        return Optional.of(environment.getOrDefault(NODE, ""))
                .filter(named -> !named.isEmpty())
                .orElseGet(ThisComputer::name);
    }

    private static String line(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException unreadable) {
            return "";
        }
    }

    @Override
    public void emit(
            EventKind kind, String subject, String text, Map<Measurement, Long> measurements) {
        emit(System.nanoTime(), kind, subject, text, measurements);
    }

    @Override
    public void emitPast(
            Duration ago,
            EventKind kind,
            String subject,
            String text,
            Map<Measurement, Long> measurements) {
        emit(System.nanoTime() - ago.toNanos(), kind, subject, text, measurements);
    }

    /**
     * Emits an event that happened earlier.
     *
     * @param atNs its time according to {@link System#nanoTime}
     */
    public void emit(
            long atNs,
            EventKind kind,
            String subject,
            String text,
            Map<Measurement, Long> measurements) {
        if (writer == null) {
            return;
        }
        if (waitingCount.incrementAndGet() > MAX_WAITING) {
            waitingCount.decrementAndGet();
            lost.incrementAndGet();
            return;
        }
        waiting.add(event(atNs, kind, subject, text, measurements));
        LockSupport.unpark(writer);
    }

    private Event event(
            long atNs,
            EventKind kind,
            String subject,
            String text,
            Map<Measurement, Long> measurements) {
        long agoMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - atNs);
        EventTime at = new EventTime(System.currentTimeMillis() - agoMs, atNs, boot);
        return new Event(at, node, component, kind, subject, text, measurements);
    }

    private void write(EventFile file) {
        while (true) {
            Event next = waiting.poll();
            if (next != null) {
                waitingCount.decrementAndGet();
                write(next, file);
            } else if (closed) {
                file.close();
                return;
            } else {
                LockSupport.park(this);
            }
        }
    }

    private void write(Event event, EventFile file) {
        long unwritten = lost.get();
        try {
            if (unwritten > 0) {
                Map<Measurement, Long> measurements = Map.of(Measurement.EVENTS_LOST, unwritten);
                file.append(
                        EventLines.line(
                                event(
                                        System.nanoTime(),
                                        EventKind.EVENTS_LOST,
                                        component,
                                        "",
                                        measurements)));
                lost.addAndGet(-unwritten);
            }
            file.append(EventLines.line(event));
        } catch (IOException refused) {
            if (lost.getAndIncrement() == 0) {
                LOG.warn("events are lost: {}", refused.toString());
            }
        }
    }

    /** Waits briefly for queued events to be written, then returns. */
    @Override
    public void close() {
        closed = true;
        if (writer == null) {
            return;
        }
        LockSupport.unpark(writer);
        try {
            writer.join(FLUSH_TIMEOUT);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
