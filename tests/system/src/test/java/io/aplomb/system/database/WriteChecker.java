package io.aplomb.system.database;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.testkit.Polling;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Clients that write to every server directly and continuously, so that a former primary is tried
 * too, and the record of the writes that were acknowledged. Thread-safe.
 */
final class WriteChecker implements AutoCloseable {
    private static final int WRITE_PAUSE_MS = 10;
    private static final int RETRY_PAUSE_MS = 50;

    /** A slower write may have been sent before a promotion, and executed after it. */
    private static final long ORDERED_LATENCY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** An acknowledged write, with the time at which it was sent and the time that it took. */
    record Write(long id, String node, long sentNs, long latencyNs) {}

    private final DatabaseLab lab;
    private final AtomicLong ids = new AtomicLong();
    private final List<Write> acknowledged = Collections.synchronizedList(new ArrayList<>());
    private final Set<Long> refused = ConcurrentHashMap.newKeySet();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean closed;

    WriteChecker(DatabaseLab lab) {
        this.lab = lab;
        for (LabMachine server : lab.servers()) {
            threads.add(Thread.ofPlatform().daemon().start(() -> run(server)));
        }
    }

    private void run(LabMachine server) {
        try {
            while (!closed) {
                try (Connection connection = lab.connect(server)) {
                    while (!closed) {
                        Polling.pause(
                                write(connection, server.name()) ? WRITE_PAUSE_MS : RETRY_PAUSE_MS);
                    }
                } catch (SQLException | IOException _) {
                    Polling.pause(RETRY_PAUSE_MS * 4);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns false if the server is read-only. After an exception, the outcome is unknown. */
    private boolean write(Connection connection, String node) throws SQLException {
        long id = ids.incrementAndGet();
        long sentNs = System.nanoTime();
        try (Statement statement = connection.createStatement()) {
            statement.execute("INSERT INTO writes VALUES (" + id + ")");
            acknowledged.add(new Write(id, node, sentNs, System.nanoTime() - sentNs));
            return true;
        } catch (SQLException failed) {
            if (!String.valueOf(failed.getMessage()).contains("read-only")) {
                throw failed;
            }
            refused.add(id);
            return false;
        }
    }

    /** Returns the writes that have been acknowledged so far. */
    List<Write> acknowledged() {
        return List.copyOf(acknowledged);
    }

    Set<Long> refused() {
        return Set.copyOf(refused);
    }

    /**
     * Forgets the acknowledged writes that a forced failover has lost, and returns their number.
     */
    int forgetAllBut(Set<Long> kept, long beforeNs) {
        int known = acknowledged.size();
        Predicate<Write> lost =
                write -> write.sentNs() - beforeNs < 0 && !kept.contains(write.id());
        long count = acknowledged().subList(0, known).stream().filter(lost).count();
        acknowledged.removeIf(lost);
        return (int) count;
    }

    /** Returns how often the acknowledging node has changed. Two at once would alternate. */
    int writerChanges() {
        List<Write> ordered =
                acknowledged().stream()
                        .filter(each -> each.latencyNs() < ORDERED_LATENCY_NS)
                        .sorted(Comparator.comparingLong(Write::sentNs))
                        .toList();
        return (int)
                IntStream.range(1, ordered.size())
                        .filter(i -> !ordered.get(i).node().equals(ordered.get(i - 1).node()))
                        .count();
    }

    @Override
    public void close() {
        closed = true;
        threads.forEach(Thread::interrupt);
    }
}
