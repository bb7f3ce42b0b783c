package io.aplomb.databases.verify;

import io.aplomb.databases.server.Contents;
import io.aplomb.databases.verify.ContentRequest.Reply;
import io.aplomb.databases.verify.ContentRequest.State;
import io.aplomb.host.time.Loop;
import io.aplomb.host.time.SystemClock;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The verifications that are reading the local server. Each has its own connections, and a thread
 * that {@linkplain Contents#supervise supervises} them. Thread-safe.
 */
public final class ContentSessions implements AutoCloseable {
    /** The time after which a reply says that the method is still running. */
    private static final long REPLY_LIMIT_MS = 500;

    private static final long SUPERVISION_INTERVAL_MS = 100;

    /** A caller that is silent for longer than it waits for a replica has gone. */
    private static final long IDLE_LIMIT_MS = 90_000;

    /** Sessions take connections from the application. */
    private static final int MAX_SESSIONS = 4;

    private final Supplier<Contents> opener;
    private final Map<String, Session> sessions = new HashMap<>(); // guarded by this

    /** Creates the object for a server, whose contents a function opens. */
    public ContentSessions(Supplier<Contents> opener) {
        this.opener = opener;
    }

    /**
     * Begins a call unless it has begun, and waits briefly for its end.
     *
     * @throws IOException if the method has failed
     */
    public Reply handle(ContentRequest request) throws IOException, InterruptedException {
        if (request.method() == ContentRequest.Method.CLOSE) {
            end(request.session());
            return Reply.of(State.DONE, "");
        }
        FutureTask<Reply> call = session(request.session()).begin(request);
        try {
            return call.get(REPLY_LIMIT_MS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
            return Reply.of(State.RUNNING, "");
        } catch (ExecutionException failed) {
            Throwable cause = call.exceptionNow();
            if (cause instanceof Contents.DamagedException) {
                return Reply.of(State.DAMAGED, String.valueOf(cause.getMessage()));
            }
            throw new IOException(
                    cause instanceof IOException ? cause.getMessage() : cause.toString(), failed);
        }
    }

    private synchronized Session session(String id) throws IOException {
        Session session = sessions.get(id);
        if (session == null) {
            if (sessions.size() == MAX_SESSIONS) {
                throw new IOException("too many verifications are running");
            }
            session = new Session(id);
            sessions.put(id, session);
            session.supervisor.start();
        }
        return session;
    }

    private void end(String id) {
        Session session;
        synchronized (this) {
            session = sessions.remove(id);
        }
        if (session != null) {
            session.close();
        }
    }

    /** Ends all sessions. */
    @Override
    public void close() {
        List<String> ids;
        synchronized (this) {
            ids = List.copyOf(sessions.keySet());
        }
        ids.forEach(this::end);
    }

    private final class Session {
        private final String id;
        private final Contents contents = opener.get();
        private final Loop supervisor;
        private volatile long usedMs = SystemClock.nowMs();

        // The following fields are guarded by this.
        private long sequence;
        private @Nullable FutureTask<Reply> call;
        private @Nullable Thread thread;

        Session(String id) {
            this.id = id;
            this.supervisor =
                    new Loop("db-verify-supervisor", this::supervise, () -> SUPERVISION_INTERVAL_MS)
                            .expectingOutages();
        }

        synchronized FutureTask<Reply> begin(ContentRequest request) throws IOException {
            usedMs = SystemClock.nowMs();
            FutureTask<Reply> known = call;
            if (known != null && request.sequence() == sequence) {
                return known;
            }
            if (request.sequence() < sequence || (known != null && !known.isDone())) {
                throw new IOException("an earlier read has not finished");
            }
            FutureTask<Reply> next = new FutureTask<>(() -> request.callOn(contents));
            sequence = request.sequence();
            call = next;
            thread = Thread.ofVirtual().name("db-verify-read").start(next);
            return next;
        }

        private void supervise() throws IOException {
            if (SystemClock.nowMs() - usedMs > IDLE_LIMIT_MS) {
                end(id);
            } else {
                contents.supervise();
            }
        }

        void close() {
            contents.close();
            synchronized (this) {
                if (thread != null) {
                    thread.interrupt();
                }
            }
            supervisor.stop();
        }
    }
}
