package io.aplomb.balancer.state;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/**
 * The last malformed request of each frontend and the last malformed response of each backend.
 * Thread-safe.
 */
public final class CapturedErrors {

    /** Maximum bytes captured per message, equal to the default head size limit. */
    public static final int MAX_BYTES = 16_384;

    private final Map<String, Event> last = new LinkedHashMap<>();
    private long total;

    /** A frontend, backend or server. */
    public record Party(String name, int id) {
        /** Placeholder for a backend or server that has not been selected yet. */
        public static final Party NONE = new Party("<NONE>", -1);
    }

    /**
     * A rejected message head.
     *
     * @param position offset of the invalid line
     * @param bytes the raw head, one byte per char
     */
    public record Head(String violation, int position, String bytes) {}

    /**
     * A captured error with its time and the proxies involved.
     *
     * @param source the client's address and port
     */
    public record Event(
            long number,
            Instant time,
            Party frontend,
            Party backend,
            Party server,
            String source,
            Head head) {
        public boolean isRequest() {
            return server.equals(Party.NONE);
        }

        /** Returns the proxy under which the event is stored. */
        public Party proxy() {
            return isRequest() ? frontend : backend;
        }
    }

    /** Creates an event with the next number and stores it, replacing the proxy's previous one. */
    public synchronized void add(LongFunction<Event> numbered) {
        Event event = numbered.apply(total++);
        last.put((event.isRequest() ? "request " : "response ") + event.proxy().name(), event);
    }

    /** Returns the total number of events captured. */
    public synchronized long total() {
        return total;
    }

    public synchronized List<Event> events() {
        return List.copyOf(last.values());
    }
}
