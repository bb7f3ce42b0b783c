package io.aplomb.balancer.upstream;

import io.aplomb.balancer.model.BackendPart;
import io.aplomb.balancer.model.Balance;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.RetryCondition;
import io.aplomb.balancer.model.Timeouts;
import io.aplomb.balancer.routing.reply.ErrorKind;
import io.aplomb.balancer.routing.stream.NginxRequest;
import io.aplomb.balancer.routing.stream.PersistenceState;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.Termination.Phase;
import io.aplomb.balancer.state.Assignment;
import io.aplomb.balancer.state.BackendLog;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.ServerRequest;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.state.Ticket;
import io.aplomb.balancer.state.Waiter;
import io.aplomb.balancer.transport.Deadline;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.balancer.upstream.resilience.PeerComparison;
import io.aplomb.base.Check;
import io.aplomb.http.HttpHead;
import org.jspecify.annotations.Nullable;

/**
 * State machine that connects one stream to a server: it selects the server, waits in a queue,
 * connects and retries (manual 4.2 {@code retries}, {@code option redispatch}, {@code timeout
 * queue|connect}).
 *
 * <pre>
 *  IDLE -> CHOOSING -> QUEUED ---> DIALLING -> CONNECTED -> IDLE
 *             ^  |        |           |  ^         |
 *             |  +--------|-----------+  |         | (the request may be sent again)
 *             |           |     TURNAROUND <-------+
 *             +-----------+-----------+
 * </pre>
 *
 * <p>With {@code option hold}, a stream stays QUEUED or in TURNAROUND longer while no server is up
 * or accepting (see {@link Hold}).
 *
 * <p>One reusable instance per stream, confined to the stream's event loop. It holds a server slot
 * from DIALLING until {@link #release}.
 */
public final class Dispatch {

    /** HAProxy's delay before retrying the same server, capped by the connect timeout. */
    private static final long TURNAROUND_MS = 1_000;

    /** Callbacks to the exchange or session that needs the server. */
    public interface Owner {
        /**
         * Connects to the server or reuses an idle connection, then calls {@link
         * Dispatch#connected} or {@link Dispatch#connectFailed}, possibly synchronously.
         */
        void dial(ServerRuntime server);

        /** Abandons the connection attempt, which has timed out. */
        void abandonDial();

        /** Reports that the dispatch has failed. No slot is held. */
        void unreachable(ErrorKind failure);

        /**
         * Returns the maximum memory, in bytes, that the stream may hold while waiting for a server
         * to come up.
         */
        long waitingBytes();

        /** Sets the key that the backend's load balancing algorithm needs. */
        void fillKey(BackendRuntime backend, ServerRequest serverRequest);

        /**
         * Returns whether the request has no body, and the owner obeys {@link Dispatch#awaitsPeer}.
         */
        default boolean canRepeat() {
            return false;
        }

        /** Returns whether a part of the request body has not been sent yet. */
        default boolean isUploading() {
            return false;
        }

        /** Retries as after a response timeout. Called only if {@link #canRepeat}. */
        default void abandonTrial() {
            throw new IllegalStateException("the request cannot be repeated");
        }
    }

    /** Progress of the dispatch. */
    public enum State {
        /** Not started, or released. */
        IDLE,
        /** The load balancer is selecting a server. */
        CHOOSING,
        /** Waiting for a server slot. */
        QUEUED,
        /** Connecting to the server. */
        DIALLING,
        /** Pausing after a refused connection. */
        TURNAROUND,
        /** Connected to the server. */
        CONNECTED
    }

    private final Loop loop;
    private final Stream stream;
    private final Owner owner;
    private final @Nullable NginxRequest nginx;
    private final ServerRequest serverRequest;
    private final Assignment assignment = new Assignment();
    private final Deadline deadline =
            new Deadline() {
                @Override
                protected void expired(long nowMs) {
                    onTimeout();
                }
            };

    private long connectTimeoutMs = -1;
    private State state = State.IDLE;
    private QueueEntry queueEntry = new QueueEntry();
    private @Nullable Ticket ticket;
    private @Nullable BackendRuntime backend;
    private @Nullable ServerRuntime server;
    private @Nullable ServerRuntime previousServer;
    private boolean persistent;

    /**
     * Whether the client was admitted under outdated settings and must not reach newly added
     * servers.
     */
    private boolean confined;

    private int attempts;
    private int replays;
    private final Hold hold;
    private final BackendLog log;
    private @Nullable Attempts results;

    public Dispatch(
            Loop loop, Stream stream, ServerRequest serverRequest, BackendLog log, Owner owner) {
        this.log = log;
        this.loop = loop;
        this.stream = stream;
        this.serverRequest = serverRequest;
        this.owner = owner;
        this.nginx = stream.nginx();
        this.hold = new Hold(loop, stream);
    }

    /** Entry in a queue. It is replaced after each use, because a late grant may still arrive. */
    private final class QueueEntry implements Waiter {
        @Override
        public void granted(ServerRuntime grantedServer, int position) {
            loop.execute(() -> onGranted(this, grantedServer, position));
        }

        @Override
        public void redispatch(int position) {
            loop.execute(() -> onSentBack(this, position));
        }
    }

    /** Starts the dispatch to a backend. */
    public void start(BackendRuntime target) {
        Check.state(state == State.IDLE, "a dispatch is already in progress");
        backend = target;
        BackendRuntime newer = target.successor();
        confined =
                newer != null
                        && stream.acceptingListener().isClosed()
                        && newer.hasAddressNotIn(target);
        previousServer = null;
        attempts = 0;
        replays = 0;
        hold.start(target);
        results = Attempts.on(target, loop, log, owner, stream);
        if (results != null && !results.admit()) {
            fail(ErrorKind.CIRCUIT_OPEN);
            return;
        }
        PersistenceState persistence = stream.persistence();
        persistent = persistence.preferred() != null;
        choose();
    }

    /** Returns the server whose slot is held, or null. */
    public @Nullable ServerRuntime server() {
        return server;
    }

    public State state() {
        return state;
    }

    /** Returns the time left in the current state in milliseconds, or -1 for no limit. */
    public long remainingMs() {
        return loop.remainingMs(deadline);
    }

    /** Returns the error to record if the client disconnects now. */
    public ErrorKind clientAbortError() {
        return phase() == Phase.QUEUE ? ErrorKind.QUEUE_ABORTED : ErrorKind.CONNECT_ABORTED;
    }

    /** Returns the phase to log if the client disconnects now (manual 8.5, second character). */
    public Phase phase() {
        return state == State.QUEUED || state == State.CHOOSING ? Phase.QUEUE : Phase.CONNECT;
    }

    /** Returns whether a connection is being acquired. */
    public boolean isInProgress() {
        return state != State.IDLE && state != State.CONNECTED;
    }

    private BackendRuntime backend() {
        return Check.present(backend, "backend of a dispatch");
    }

    private int retries() {
        int override = stream.ruleState().retries();
        return override >= 0 ? override : backend().part().retries();
    }

    private @Nullable BackendRuntime successor() {
        return confined ? null : backend().successor();
    }

    /**
     * Switches to the newest backend after a reload, since only its servers receive health checks
     * and commands.
     */
    private BackendRuntime newestBackend() {
        BackendRuntime next = successor();
        if (next != null) {
            backend = next;
            hold.moveTo(next);
        }
        return backend();
    }

    private @Nullable ServerRuntime sameNameInBackend(@Nullable ServerRuntime known) {
        return known == null || known.backendRuntime() == backend
                ? known
                : backend().server(known.name());
    }

    private void choose() {
        state = State.CHOOSING;
        BackendRuntime target = newestBackend();
        serverRequest.reset(loop.nowMs());
        serverRequest.priority(stream.priorityClass(), stream.priorityOffsetMs());
        serverRequest.bound(isBound());
        if (persistent) {
            PersistenceState persistence = stream.persistence();
            serverRequest.prefer(
                    sameNameInBackend(persistence.preferred()), persistence.evenIfDown());
        } else if (previousServer == null) {
            serverRequest.prefer(LastServer.preferred(target, stream), false);
        }
        ServerRuntime failed = sameNameInBackend(previousServer);
        if (failed != null) {
            serverRequest.selection().avoid(failed);
        }
        if (results != null) {
            results.direct(serverRequest, !confined && replays < retries());
        }
        owner.fillKey(target, serverRequest);
        target.assign(serverRequest, queueEntry, assignment);
        if (assignment.outcome() == Assignment.Outcome.NO_SERVER
                && hold.mayWait(owner.waitingBytes())) {
            target.assign(serverRequest.waitForServers(), queueEntry, assignment);
        }
        switch (assignment.outcome()) {
            case ASSIGNED -> {
                ServerRuntime chosen = Check.present(assignment.server(), "assigned server");
                countChoice(chosen);
                assigned(chosen);
            }
            case QUEUED -> queued(Check.present(assignment.ticket(), "ticket"));
            case QUEUE_FULL -> queueFull(Check.present(assignment.server(), "full server"));
            case NO_SERVER -> {
                if (nginx != null) {
                    nginx.noServer(target.name());
                }
                fail(ErrorKind.NO_SERVER);
            }
        }
    }

    /** Returns whether the stream must stay with the server in whose queue it waits. */
    private boolean isBound() {
        BackendPart part = backend().part();
        return stream.persistence().isForced()
                || (part.redispatchInterval() == 0 && part.hold() == null);
    }

    private void queueFull(ServerRuntime full) {
        stream.server(full);
        if (persistent && !isBound()) {
            leaveServer(full);
            choose();
        } else {
            fail(ErrorKind.QUEUE_FULL);
        }
    }

    /** Counts a load balancing decision. A slot granted by a queue is not one. */
    private void countChoice(ServerRuntime chosen) {
        if (!persistent) {
            chosen.counters().increment(loop.index(), Counter.LOAD_BALANCED);
            stream.countBackend(Counter.LOAD_BALANCED);
        }
    }

    private void queued(Ticket newTicket) {
        ticket = newTicket;
        ServerRuntime chosen = newTicket.server();
        if (chosen != null) {
            countChoice(chosen);
        }
        if (state != State.CHOOSING) {
            return;
        }
        state = State.QUEUED;
        stream.server(newTicket.server());
        if (successor() != null) {
            backend().redispatchWaiters(); // a reload happened between selection and queuing
        }
        if (hold.isHeld()) {
            loop.armIn(deadline, Math.max(1, hold.remainingMs()));
        } else {
            armQueueTimeout();
        }
    }

    private void armQueueTimeout() {
        Timeouts timeouts = backend().config().timeouts();
        loop.armIn(deadline, timeouts.queueMs() > 0 ? timeouts.queueMs() : timeouts.connectMs());
    }

    private void onGranted(QueueEntry granted, ServerRuntime grantedServer, int position) {
        if (granted != queueEntry || state != State.QUEUED) {
            var _ = grantedServer.backendRuntime().release(grantedServer);
            return;
        }
        leaveQueue(position);
        assigned(grantedServer);
    }

    private void onSentBack(QueueEntry returned, int position) {
        if (returned == queueEntry && state == State.QUEUED) {
            boolean reloaded = successor() != null;
            long leftMs = remainingMs();
            if (!reloaded) {
                previousServer = stream.serverRuntime();
            }
            leaveQueue(position);
            persistent = persistent && reloaded;
            choose();
            if (reloaded && state == State.QUEUED && leftMs >= 0) {
                loop.armIn(deadline, Math.max(1, leftMs));
            }
        }
    }

    private void leaveQueue(int position) {
        Ticket held = Check.present(ticket, "ticket");
        stream.metrics().queued(held.server() != null, position);
        loop.disarm(deadline);
        ticket = null;
        queueEntry = new QueueEntry();
    }

    private void assigned(ServerRuntime chosen) {
        ServerRuntime before = previousServer;
        if (before != null) {
            countChange(before, chosen);
        }
        previousServer = null;
        server = chosen;
        stream.server(chosen);
        stream.metrics().onServer();
        stream.timers().queueDone(loop.nowNs());
        dial();
    }

    /** Counts a redispatch if the server changed, otherwise a retry. */
    private void countChange(ServerRuntime before, ServerRuntime chosen) {
        if (before == chosen) {
            stream.countServer(Counter.RETRIES);
            stream.countBackend(Counter.RETRIES);
            return;
        }
        before.counters().increment(loop.index(), Counter.REDISPATCHES);
        stream.countBackend(Counter.REDISPATCHES);
        stream.redispatched();
    }

    /** Replaces {@code timeout connect} for the next connections; -1 restores it. */
    public void connectTimeoutMs(long timeoutMs) {
        connectTimeoutMs = timeoutMs;
    }

    private void dial() {
        state = State.DIALLING;
        stream.countServer(Counter.SESSIONS);
        loop.armIn(
                deadline,
                connectTimeoutMs >= 0
                        ? connectTimeoutMs
                        : backend().config().timeouts().connectMs());
        ServerRuntime target = Check.present(server, "server to dial");
        if (results != null) {
            results.start(target);
        }
        if (nginx != null) {
            nginx.connecting(target);
        }
        owner.dial(target);
    }

    /** Reports that the owner has a usable connection. */
    public void connected() {
        Check.state(state == State.DIALLING, "connected without a dial");
        loop.disarm(deadline);
        state = State.CONNECTED;
        hold.served();
        if (nginx != null) {
            nginx.connected();
        }
        if (results != null) {
            results.connected();
        }
        Check.present(server, "dialled server").observer().connected();
        stream.timers().connectDone(loop.nowNs());
    }

    /** Reports the head of the server's final response. */
    public void responseReceived(HttpHead response) {
        if (nginx != null) {
            nginx.responseReceived(response);
        }
        if (results != null) {
            results.answered(response);
        }
    }

    /**
     * Reports that the server sent no valid response. Has no effect after {@link
     * #responseReceived}.
     */
    public void noResponse() {
        if (results != null) {
            results.failed();
        }
    }

    /**
     * Returns whether the request has failed on a suspected or ejected server, and needs a {@link
     * #replay}.
     */
    public boolean awaitsPeer() {
        return results != null && results.awaitsPeer();
    }

    /**
     * Returns whether {@code retries} and the retry budget allow a retry, and withdraws it from the
     * budget.
     */
    private boolean takeRetry() {
        return attempts < retries()
                && (nginx == null || nginx.mayRetry())
                && (results == null || results.mayRetry());
    }

    private void endAttempts(boolean unreachable) {
        if (results != null) {
            results.end(unreachable);
            results = null;
        }
    }

    /** Reports a failed connection attempt. Retries, or ends with {@link Owner#unreachable}. */
    public void connectFailed(ErrorKind failure) {
        Check.state(state == State.DIALLING, "failure without a dial");
        loop.disarm(deadline);
        ServerRuntime failed = Check.present(server, "dialled server");
        if (failure != ErrorKind.CONNECT_TIMEOUT
                || !failed.backendRuntime()
                        .safeguards()
                        .excusesTimeout(failed, PeerComparison.PAUSE_MS)) {
            failed.observer().connectionFailed();
        }
        if (nginx != null) {
            nginx.connectFailed(failure == ErrorKind.CONNECT_TIMEOUT);
        }
        noResponse();
        if (awaitsPeer()) {
            sendElsewhere();
            return;
        }
        if (!backend().part().retryOn().contains(RetryCondition.CONN_FAILURE) || !takeRetry()) {
            if (hold.mayWait(owner.waitingBytes())) {
                // The health checks, if any, have not yet detected that the server is down.
                stream.timers().forgetConnection();
                leaveServer(failed);
                turnAround();
                return;
            }
            releaseSlot();
            fail(failure);
            return;
        }
        tryAgain(failed, failure == ErrorKind.CONNECT_FAILED);
    }

    /**
     * Sends the request again ({@code retry-on}).
     *
     * @param releaseConnection releases the current connection before the next is requested
     * @return false, with nothing changed, if no retry remains
     */
    public boolean retryRequest(Runnable releaseConnection) {
        Check.state(state == State.CONNECTED, "retry without a connection");
        if (!takeRetry()) {
            return false;
        }
        ServerRuntime failed = Check.present(server, "server");
        releaseConnection.run();
        failed.observer().retriedElsewhere();
        tryAgain(failed, false);
        return true;
    }

    /**
     * Resends a safely repeatable request after its server failed without responding, to another
     * server if there is one ({@code option hold}). Limited by {@code retries}, so that a request
     * that crashes servers cannot crash them all.
     *
     * @param releaseConnection as for {@link #retryRequest}
     * @return false, with nothing changed, if the limit is reached
     */
    public boolean replay(Runnable releaseConnection) {
        Check.state(state == State.CONNECTED, "replay without a connection");
        if (replays >= retries()) {
            return false;
        }
        releaseConnection.run();
        sendElsewhere();
        return true;
    }

    private void sendElsewhere() {
        replays++;
        stream.metrics().retried();
        stream.timers().forgetConnection();
        leaveServer(Check.present(server, "server"));
        choose();
    }

    /**
     * Reconnects to the same server after a reused connection turned out to be dead before the
     * server saw the request. Does not count as a retry.
     */
    public void dialAgain() {
        Check.state(state == State.CONNECTED, "dial again without a connection");
        stream.timers().forgetConnection();
        dial();
    }

    private void tryAgain(ServerRuntime failed, boolean refused) {
        attempts++;
        stream.serverConnected(false);
        stream.metrics().retried();
        stream.timers().forgetConnection();
        BackendPart part = backend().part();
        if (mayChange(failed, part)) {
            leaveServer(failed);
            if (refused
                    && !failed.isSuspended()
                    && !failed.isEjected()
                    && !hasInterchangeableServers(part)) {
                turnAround();
            } else {
                choose();
            }
            return;
        }
        stream.countServer(Counter.RETRIES);
        stream.countBackend(Counter.RETRIES);
        if (refused && !(failed.endpoint() instanceof EndpointSpec.Inet)) {
            // HAProxy does not pause for a unix socket. Its refusal is synchronous, so use the
            // timer to unwind the stack.
            state = State.TURNAROUND;
            loop.armIn(deadline, 1);
        } else if (refused) {
            turnAround();
        } else {
            dial();
        }
    }

    /**
     * Selects a server again if the stream is connecting, or waiting to connect again, to one that
     * has lost its address. This does not count against {@code retries}.
     */
    public void reselectIfAwaiting(ServerRuntime lost) {
        ServerRuntime awaited = server == null ? previousServer : server;
        if ((state != State.DIALLING && state != State.TURNAROUND)
                || awaited == null
                || !lost.continues(awaited)) {
            return;
        }
        if (state == State.DIALLING) {
            owner.abandonDial();
        }
        stream.timers().forgetConnection();
        leaveServer(awaited);
        choose();
    }

    /** Releases the server's slot. The next selection avoids it, unless persistence is forced. */
    private void leaveServer(ServerRuntime failed) {
        stop();
        previousServer = failed;
        stream.server(null);
        stream.serverConnected(false);
        persistent = persistent && stream.persistence().isForced();
    }

    private void turnAround() {
        state = State.TURNAROUND;
        long connectMs = backend().config().timeouts().connectMs();
        loop.armIn(deadline, connectMs > 0 ? Math.min(TURNAROUND_MS, connectMs) : TURNAROUND_MS);
    }

    /**
     * Returns whether this retry may use another server (manual 4.2 "option redispatch"). Like
     * HAProxy, it redispatches immediately for round robin and similar algorithms.
     */
    private boolean mayChange(ServerRuntime failed, BackendPart part) {
        int interval = part.redispatchInterval();
        if (interval == 0 || stream.persistence().isForced()) {
            return false;
        }
        if (!failed.usable()) {
            return true;
        }
        boolean redispatchDue =
                interval > 0
                        ? attempts % interval == 0
                        : attempts % Math.max(1, retries() + 1 + interval) == 0;
        return redispatchDue || (!persistent && hasInterchangeableServers(part));
    }

    /**
     * Returns whether the algorithm treats the servers as interchangeable, so that waiting for this
     * one is pointless.
     */
    private boolean hasInterchangeableServers(BackendPart part) {
        return backend().usableServers() > 1
                && switch (part.balance()) {
                    case Balance.RoundRobin _,
                            Balance.SmoothRoundRobin _,
                            Balance.StaticRoundRobin _,
                            Balance.LeastConnections _,
                            Balance.LeastTime _,
                            Balance.LoadHeader _,
                            Balance.First _,
                            Balance.Random _,
                            Balance.AddressHash _,
                            Balance.ShortestExpectedDelay _,
                            Balance.NeverQueue _ ->
                            true;
                    case Balance.Source _,
                            Balance.Uri _,
                            Balance.UrlParameter _,
                            Balance.Header _,
                            Balance.RdpCookie _,
                            Balance.Destination _,
                            Balance.Lblc _,
                            Balance.Lblcr _ ->
                            false;
                    case Balance.Hash _ -> part.hashType().hasNextServers();
                };
    }

    private void onTimeout() {
        switch (state) {
            case QUEUED -> queueTimeout();
            case DIALLING -> {
                owner.abandonDial();
                connectFailed(ErrorKind.CONNECT_TIMEOUT);
            }
            case TURNAROUND -> {
                if (server == null) {
                    choose();
                } else {
                    dial();
                }
            }
            case IDLE, CHOOSING, CONNECTED -> {}
        }
    }

    /**
     * Handles a queue timeout. A held request becomes an ordinary queued one if servers are up
     * again, and vice versa.
     */
    private void queueTimeout() {
        if (backend().usableServers() > 0) {
            if (hold.isHeld()) {
                hold.leave();
                armQueueTimeout();
                return;
            }
        } else if (hold.mayWait(owner.waitingBytes())) {
            loop.armIn(deadline, hold.remainingMs());
            return;
        }
        cancelQueueEntry();
        fail(ErrorKind.QUEUE_TIMEOUT);
    }

    private void cancelQueueEntry() {
        // If it is too late to cancel, the grant finds an outdated queue entry and releases the
        // slot.
        leaveQueue(backend().cancel(Check.present(ticket, "ticket")));
        stream.timers().queueDone(loop.nowNs());
    }

    private void fail(ErrorKind failure) {
        state = State.IDLE;
        server = null;
        hold.fail();
        endAttempts(true);
        owner.unreachable(failure);
    }

    /** Releases the server slot, if any, and cancels any pending step. */
    public void release() {
        endAttempts(false);
        stop();
        hold.fail();
    }

    private void stop() {
        if (state == State.QUEUED) {
            cancelQueueEntry();
        }
        loop.disarm(deadline);
        state = State.IDLE;
        releaseSlot();
    }

    private void releaseSlot() {
        ServerRuntime held = server;
        server = null;
        if (held != null) {
            stream.metrics().leftServer(held.backendRuntime().release(held));
            if (nginx != null) {
                nginx.serverReleased();
            }
        }
    }

    /** Releases all resources when the stream is closed. */
    public void close() {
        release();
        loop.forget(deadline);
    }
}
