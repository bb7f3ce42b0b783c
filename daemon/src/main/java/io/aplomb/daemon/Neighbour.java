package io.aplomb.daemon;

import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.join.EnrolChannel;
import io.aplomb.cluster.join.EnrolReply;
import io.aplomb.cluster.join.EnrolRequest;
import io.aplomb.host.control.PlatformJson;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Cached status of another machine. It is refreshed on a separate thread over a persistent connection, one request at a time, so that a hung machine ties up no more than that. Thread-safe. */
final class Neighbour implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.daemon");

    private static final Duration LIMIT = Duration.ofSeconds(2);

    /** Maximum age of a cached status. The console polls once per second. */
    private static final long FRESH_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** A machine whose last response is older than this counts as unreachable. It exceeds the request timeout. */
    private static final long PRESENT_NS = TimeUnit.SECONDS.toNanos(3);

    private final String name;
    private final Way way;
    private MachineStand last;
    private long lastNs;
    private boolean asked;
    private boolean answers;
    private @Nullable CompletableFuture<Void> underWay;
    private volatile @Nullable EnrolChannel channel;

    /** Means of reaching a machine. */
    interface Way {
        /** Opens a connection, or returns null if this machine does not know the other. */
        @Nullable EnrolChannel open() throws IOException, CommandFailure;

        /** Sends a request through a third machine. */
        String relayed(List<String> question) throws IOException;
    }

    Neighbour(String name, Way way) {
        this.name = name;
        this.way = way;
        this.last = MachineStand.unknown(name);
    }

    /** Refreshes the status, unless a refresh is in progress or has just finished. @param question the request that returns a {@link MachineStand} @return a future that completes when the refresh succeeds or fails, or immediately if the machine did not respond last time, so that callers do not wait for it */
    synchronized CompletableFuture<Void> ask(List<String> question) {
        CompletableFuture<Void> answer = underWay;
        if (answer == null) {
            if (answers && System.nanoTime() - lastNs < FRESH_NS) {
                return CompletableFuture.completedFuture(null);
            }
            CompletableFuture<Void> done = new CompletableFuture<>();
            answer = done;
            underWay = done;
            Thread _ = Thread.ofVirtual().name("ask-" + name).start(() -> ask(question, done));
        }
        return answers || !asked ? answer : CompletableFuture.completedFuture(null);
    }

    private void ask(List<String> question, CompletableFuture<Void> done) {
        MachineStand answer = null;
        try {
            answer = PlatformJson.read(answer(question), MachineStand.class);
        } catch (IOException | CommandFailure silent) {
            LOG.debug("cannot get the status of {}: {}", name, silent.getMessage());
        } finally {
            synchronized (this) {
                asked = true;
                answers = answer != null;
                lastNs = System.nanoTime();
                last = answer == null ? last.silent() : answer;
                underWay = null;
            }
            done.complete(null);
        }
    }

    /** Sends a request on the existing connection, or on a new one if the peer has closed it. */
    private String answer(List<String> question) throws IOException, CommandFailure {
        EnrolChannel known = channel;
        if (known != null) {
            try {
                return answer(known, question);
            } catch (IOException closed) {
                drop(known);
            }
        }
        EnrolChannel fresh = way.open();
        if (fresh == null) {
            return way.relayed(question);
        }
        channel = fresh;
        try {
            return answer(fresh, question);
        } catch (IOException failed) {
            drop(fresh);
            throw failed;
        }
    }

    private void drop(EnrolChannel closed) throws IOException {
        channel = null;
        closed.close();
    }

    private static String answer(EnrolChannel channel, List<String> question) throws IOException {
        return switch (channel.ask(new EnrolRequest.Forward(question), LIMIT)) {
            case EnrolReply.Output output when output.exit() == 0 -> output.output();
            case EnrolReply.Output output -> throw new IOException(output.errors());
            case EnrolReply.Refused refused -> throw new IOException(refused.reason());
            case EnrolReply.Status _, EnrolReply.Key _, EnrolReply.Done _ ->
                    throw new IOException("unexpected reply type");
        };
    }

    /** Returns the last known status, marked as unreachable if the machine no longer responds. */
    synchronized MachineStand stand() {
        boolean present = answers && System.nanoTime() - lastNs < PRESENT_NS;
        return present ? last : last.silent();
    }

    @Override
    public void close() throws IOException {
        EnrolChannel open = channel;
        if (open != null) {
            open.close();
        }
    }
}
