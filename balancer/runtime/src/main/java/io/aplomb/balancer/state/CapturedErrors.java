package io.aplomb.balancer.state;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/** The last malformed request of each frontend and response of each backend. Any thread. */
public final class CapturedErrors {

    /** Of a message: the usual limit of a head. */
    public static final int MAX_BYTES = 16_384;

    private final Map<String, Event> last = new LinkedHashMap<>();
    private long total;

    /** A frontend, backend or server. */
    public record Party(String name, int id) {
        /** One that was not chosen yet. */
        public static final Party NONE = new Party("<NONE>", -1);
    }

    /**
     * A message head that was refused.
     *
     * @param position of the line that is wrong
     * @param octets one a character
     */
    public record Head(String violation, int position, String octets) {}

    /**
     * When it came, and between whom.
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

        /** Who keeps it. */
        public Party proxy() {
            return isRequest() ? frontend : backend;
        }
    }

    /** Keeps an event, which is made of its number, in the place of its proxy's former one. */
    public synchronized void add(LongFunction<Event> numbered) {
        Event event = numbered.apply(total++);
        last.put((event.isRequest() ? "request " : "response ") + event.proxy().name(), event);
    }

    /** How many there were. */
    public synchronized long total() {
        return total;
    }

    public synchronized List<Event> events() {
        return List.copyOf(last.values());
    }
}
