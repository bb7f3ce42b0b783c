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

/**
 * Another machine as it was when it was asked last. It is asked on a thread of its own and on a
 * connection that stays, one question at a time, so that a machine that hangs costs no more than
 * that. Any thread.
 */
final class Neighbour implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.daemon");

    private static final Duration LIMIT = Duration.ofSeconds(2);

    /** People look once a second. */
    private static final long FRESH_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Longer than a question and its answer take: who is silent for so long is not there. */
    private static final long PRESENT_NS = TimeUnit.SECONDS.toNanos(3);

    private final String name;
    private final Way way;
    private MachineStand last;
    private long lastNs;
    private boolean asked;
    private boolean answers;
    private @Nullable CompletableFuture<Void> underWay;
    private volatile @Nullable EnrolChannel channel;

    /** How a machine is reached. */
    interface Way {
        /** A new connection to it; null where this machine does not know it. */
        @Nullable EnrolChannel open() throws IOException, CommandFailure;

        /** Asks through another machine. */
        String relayed(List<String> question) throws IOException;
    }

    Neighbour(String name, Way way) {
        this.name = name;
        this.way = way;
        this.last = MachineStand.unknown(name);
    }

    /**
     * Has it asked, unless that is under way or was done just now.
     *
     * @param question what gives a {@link MachineStand}
     * @return completes with the answer or the failure; at once for a machine that did not answer
     *     last time, for which nobody is to wait
     */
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
            LOG.debug("{} does not say how it stands: {}", name, silent.getMessage());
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

    /** On the connection that is there; on a new one where the other end has closed that. */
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
                    throw new IOException("an answer to another question");
        };
    }

    /** As it was last; marked where it does not answer any more. */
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
