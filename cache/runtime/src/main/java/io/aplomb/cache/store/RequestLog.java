package io.aplomb.cache.store;

import static java.util.Objects.requireNonNullElse;

import io.aplomb.base.Clock;
import io.aplomb.cache.policy.ClientRequest;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * The lines of {@code aplomb cache log}. They are made only while a reader keeps asking for them,
 * so that requests otherwise pay nothing. Thread-safe.
 */
public final class RequestLog {
    /** A reader that has not asked for this long is forgotten. */
    private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(30);

    /** Bounds the memory of the log, together with the next two. */
    private static final int MAX_READERS = 8;

    private static final int MAX_LINES = 2000;
    private static final int MAX_LINE_CHARS = 500;
    private static final Pattern CONTROL = Pattern.compile("[^ -~]");

    private static final class Reader {
        final List<String> lines = new ArrayList<>();
        long askedNs;
        long omitted;
    }

    private final Map<String, Reader> readers = new HashMap<>();
    private final Clock clock;
    private volatile boolean wanted;

    RequestLog(Clock clock) {
        this.clock = clock;
    }

    /**
     * Returns the lines since the last call with the same name. The first call starts the
     * recording.
     *
     * @throws IllegalArgumentException if there are too many readers
     */
    public synchronized List<String> read(String name) {
        forgetIdleReaders();
        if (!readers.containsKey(name) && readers.size() == MAX_READERS) {
            throw new IllegalArgumentException("the log has " + MAX_READERS + " readers already");
        }
        Reader next = new Reader();
        next.askedNs = clock.monotonicNs();
        Reader before = requireNonNullElse(readers.put(name, next), new Reader());
        wanted = true;
        if (before.omitted > 0) {
            before.lines.add(before.omitted + " lines are omitted");
        }
        return before.lines;
    }

    /**
     * Records the result of a request.
     *
     * @param status 0 if the response is not the cache's
     */
    public void request(ClientRequest request, int status) {
        if (wanted) {
            HttpHead head = request.head;
            add(
                    "%s %s %s%s %s %s"
                            .formatted(
                                    requireNonNullElse(
                                            request.context.clientConnection().source(), "-"),
                                    head.method(),
                                    head.firstValue(FieldName.HOST),
                                    head.target(),
                                    status == 0 ? "-" : Integer.toString(status),
                                    request.status.name().toLowerCase(Locale.ROOT)
                                            + (request.parent == null ? "" : " subrequest")));
        }
    }

    /** Records a message of a policy, such as that of {@code std.log}. */
    public void message(String text) {
        if (wanted) {
            add("log: " + text);
        }
    }

    private synchronized void add(String text) {
        forgetIdleReaders();
        String line =
                Instant.ofEpochMilli(clock.wallMs())
                        + " "
                        + CONTROL.matcher(
                                        text.substring(0, Math.min(text.length(), MAX_LINE_CHARS)))
                                .replaceAll("?");
        for (Reader reader : readers.values()) {
            if (reader.lines.size() < MAX_LINES) {
                reader.lines.add(line);
            } else {
                reader.omitted++;
            }
        }
    }

    private void forgetIdleReaders() {
        readers.values().removeIf(reader -> clock.monotonicNs() - reader.askedNs > IDLE_NS);
        wanted = !readers.isEmpty();
    }
}
