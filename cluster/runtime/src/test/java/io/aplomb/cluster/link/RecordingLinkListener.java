package io.aplomb.cluster.link;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;

/** Link listener that records events as timestamped lines, in order. */
final class RecordingLinkListener implements LinkListener {
    private static final int TIMEOUT_S = 60;

    record Event(String line, long atNs) {}

    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private final BlockingQueue<byte[]> messages = new LinkedBlockingQueue<>();
    private final List<String> passed = new ArrayList<>();

    private void add(String line) {
        events.add(new Event(line, System.nanoTime()));
    }

    /** Waits for a line with the given prefix, skipping earlier lines. */
    Event await(String prefix) throws InterruptedException {
        return await(line -> line.startsWith(prefix), prefix);
    }

    /** Waits for all of these lines in any order, skipping others. */
    void awaitAll(String... lines) throws InterruptedException {
        Set<String> missing = new HashSet<>(Set.of(lines));
        while (!missing.isEmpty()) {
            missing.remove(await(missing::contains, missing.toString()).line());
        }
    }

    Event await(Predicate<String> wanted, String description) throws InterruptedException {
        while (true) {
            Event next = events.poll(TIMEOUT_S, SECONDS);
            if (next == null) {
                throw new AssertionError("no " + description + " after " + passed);
            }
            passed.add(next.line());
            if (wanted.test(next.line())) {
                return next;
            }
        }
    }

    byte[] awaitMessage() throws InterruptedException {
        byte[] message = messages.poll(TIMEOUT_S, SECONDS);
        if (message == null) {
            throw new AssertionError("no message after " + passed + events);
        }
        return message;
    }

    /** Returns all lines so far. */
    List<String> lines() {
        List<String> all = new ArrayList<>(passed);
        events.forEach(event -> all.add(event.line()));
        return all;
    }

    @Override
    public void peerUp(String peer) {
        add("up " + peer);
    }

    @Override
    public void peerDown(String peer, DownCause cause, long silentNs) {
        add("down " + peer + " " + cause);
    }

    @Override
    public void linkUp(String peer, int link) {
        add("link " + peer + " " + link + " up");
    }

    @Override
    public void linkDown(String peer, int link, LinkLoss reason) {
        add("link " + peer + " " + link + " down " + reason);
    }

    @Override
    public void message(String peer, byte[] bytes) {
        messages.add(bytes);
    }
}
