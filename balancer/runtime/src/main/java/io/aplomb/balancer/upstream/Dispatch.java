package io.aplomb.balancer.upstream;

import io.aplomb.balancer.model.BackendPart;
import io.aplomb.balancer.model.Balance;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.RetryCondition;
import io.aplomb.balancer.model.Timeouts;
import io.aplomb.balancer.routing.reply.ErrorKind;
import io.aplomb.balancer.routing.stream.PersistenceState;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.Termination.Phase;
import io.aplomb.balancer.state.Assignment;
import io.aplomb.balancer.state.BackendLog;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.state.Ticket;
import io.aplomb.balancer.state.Waiter;
import io.aplomb.balancer.state.Wish;
import io.aplomb.balancer.transport.Deadline;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.base.Check;
import io.aplomb.http.HttpHead;
import org.jspecify.annotations.Nullable;

/**
 * Gets one stream to a server: chooses it, waits in its queue, has it dialled, and tries again as
 * the manual says (4.2 {@code retries}, {@code option redispatch}, {@code timeout queue|connect}).
 *
 * <pre>
 *  IDLE -> CHOOSING -> QUEUED ---> DIALLING -> CONNECTED -> IDLE
 *             ^  |        |           |  ^         |
 *             |  +--------|-----------+  |         | (the request may be sent again)
 *             |           |     TURNAROUND <-------+
 *             +-----------+-----------+
 * </pre>
 *
 * <p>With {@code option hold} a stream for which no server is up, or accepts, is QUEUED or in
 * TURNAROUND for longer: see {@link Hold}.
 *
 * <p>One object per stream, reused; on the stream's loop only. Holds one slot of the server from
 * DIALLING until {@link #release}.
 */
public final class Dispatch {

    /** HAProxy's pause before another try on the same server, unless connecting may take less. */
    private static final long TURNAROUND_MS = 1_000;

    /** What the dispatch asks of the connection it works for. */
    public interface Owner {
        /**
         * Connects to the server, or takes an idle connection to it; then calls {@link
         * Dispatch#connected} or {@link Dispatch#connectFailed}, possibly at once.
         */
        void dial(ServerRuntime server);

        /** Abandons the dial under way: its time is over. */
        void abandonDial();

        /** It is over; no slot is held. */
        void unreachable(ErrorKind failure);

        /** Most memory it may need while it waits for a server to come up, in bytes. */
        long waitingBytes();

        /** Sets the key the balancing algorithm of the backend needs. */
        void fillKey(BackendRuntime backend, Wish wish);
    }

    /** How far the way to the server is. */
    public enum State {
        /** Not asked for a server, or the answer was given up. */
        IDLE,
        /** The balancer is asked. */
        CHOOSING,
        /** Waiting for a slot of a server. */
        QUEUED,
        /** The connection is being made. */
        DIALLING,
        /** Pausing after a refusal. */
        TURNAROUND,
        /** There is a connection. */
        CONNECTED
    }

    private final Loop loop;
    private final Stream stream;
    private final Owner owner;
    private final Wish wish;
    private final Assignment assignment = new Assignment();
    private final Deadline deadline =
            new Deadline() {
                @Override
                protected void expired(long nowMs) {
                    timeIsOver();
                }
            };

    private State state = State.IDLE;
    private Place place = new Place();
    private @Nullable Ticket ticket;
    private @Nullable BackendRuntime backend;
    private @Nullable ServerRuntime server;
    private @Nullable ServerRuntime previousServer;
    private boolean persistent;

    /** Its client was admitted on former terms, and must not get to servers that are new. */
    private boolean confined;

    private int attempts;
    private int replays;
    private final Hold hold;
    private final BackendLog log;
    private @Nullable Attempts results;

    public Dispatch(Loop loop, Stream stream, Wish wish, BackendLog log, Owner owner) {
        this.log = log;
        this.loop = loop;
        this.stream = stream;
        this.wish = wish;
        this.owner = owner;
        this.hold = new Hold(loop, stream);
    }

    /** The slot in a queue; a new one after each that was used, as a late grant may still come. */
    private final class Place implements Waiter {
        @Override
        public void granted(ServerRuntime grantedServer, int position) {
            loop.execute(() -> onGranted(this, grantedServer, position));
        }

        @Override
        public void sentBack(int position) {
            loop.execute(() -> onSentBack(this, position));
        }
    }

    /** Starts for a backend. */
    public void begin(BackendRuntime target) {
        Check.state(state == State.IDLE, "a dispatch is under way");
        backend = target;
        BackendRuntime newer = target.successor();
        confined = newer != null && stream.entrance().isClosed() && newer.reachesBeyond(target);
        previousServer = null;
        attempts = 0;
        replays = 0;
        hold.begin(target);
        results = Attempts.on(target, loop, log);
        if (results != null && !results.admit()) {
            fail(ErrorKind.CIRCUIT_OPEN);
            return;
        }
        PersistenceState persistence = stream.persistence();
        persistent = persistence.preferred() != null;
        choose();
    }

    /** The server whose slot is held, null when none is. */
    public @Nullable ServerRuntime server() {
        return server;
    }

    /** How far it is. */
    public State state() {
        return state;
    }

    /** Time left in the present state, in milliseconds; -1 for no limit. */
    public long leftMs() {
        return loop.leftMs(deadline);
    }

    /** How the request of a client that goes away now ends. */
    public ErrorKind abortedHere() {
        return phase() == Phase.QUEUE ? ErrorKind.QUEUE_ABORTED : ErrorKind.CONNECT_ABORTED;
    }

    /** Where a client that goes away now leaves from (manual 8.5, second character). */
    public Phase phase() {
        return state == State.QUEUED || state == State.CHOOSING ? Phase.QUEUE : Phase.CONNECT;
    }

    /** Whether it works on getting a connection. */
    public boolean isUnderWay() {
        return state != State.IDLE && state != State.CONNECTED;
    }

    private BackendRuntime backend() {
        return Check.present(backend, "backend of a dispatch");
    }

    private int retries() {
        int ruled = stream.ruleState().retries();
        return ruled >= 0 ? ruled : backend().part().retries();
    }

    private @Nullable BackendRuntime successor() {
        return confined ? null : backend().successor();
    }

    /** Follows reloads: only the servers of the newest configuration are checked and steered. */
    private BackendRuntime newestBackend() {
        BackendRuntime next = successor();
        if (next != null) {
            backend = next;
            hold.moveTo(next);
        }
        return backend();
    }

    private @Nullable ServerRuntime namesake(@Nullable ServerRuntime known) {
        return known == null || known.backendRuntime() == backend
                ? known
                : backend().server(known.name());
    }

    private void choose() {
        state = State.CHOOSING;
        BackendRuntime target = newestBackend();
        wish.reset(loop.nowMs());
        wish.priority(stream.priorityClass(), stream.priorityOffsetMs());
        wish.bound(isBound());
        if (persistent) {
            PersistenceState persistence = stream.persistence();
            wish.prefer(namesake(persistence.preferred()), persistence.evenIfDown());
        } else if (previousServer == null) {
            wish.prefer(LastServer.preferred(target, stream), false);
        }
        ServerRuntime failed = namesake(previousServer);
        if (failed != null) {
            wish.selection().avoid(failed);
        }
        owner.fillKey(target, wish);
        target.assign(wish, place, assignment);
        if (assignment.outcome() == Assignment.Outcome.NO_SERVER
                && hold.mayWait(owner.waitingBytes())) {
            target.assign(wish.waitForServers(), place, assignment);
        }
        switch (assignment.outcome()) {
            case ASSIGNED -> {
                ServerRuntime chosen = Check.present(assignment.server(), "assigned server");
                countChoice(chosen);
                assigned(chosen);
            }
            case QUEUED -> queued(Check.present(assignment.ticket(), "ticket"));
            case QUEUE_FULL -> queueFull(Check.present(assignment.server(), "full server"));
            case NO_SERVER -> fail(ErrorKind.NO_SERVER);
        }
    }

    /** Whether it takes no other server than the one whose queue it has come to. */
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

    /** A slot that a queue hands out was not chosen by the algorithm. */
    private void countChoice(ServerRuntime chosen) {
        if (!persistent) {
            chosen.counters().increment(loop.index(), Counter.LOAD_BALANCED);
            stream.countBackend(Counter.LOAD_BALANCED);
        }
    }

    private void queued(Ticket given) {
        ticket = given;
        ServerRuntime chosen = given.server();
        if (chosen != null) {
            countChoice(chosen);
        }
        if (state != State.CHOOSING) {
            return;
        }
        state = State.QUEUED;
        stream.server(given.server());
        if (successor() != null) {
            backend().sendWaitersBack(); // a reload came between the choice and the queue
        }
        if (hold.isInside()) {
            loop.armIn(deadline, Math.max(1, hold.leftMs()));
        } else {
            armQueueTimeout();
        }
    }

    private void armQueueTimeout() {
        Timeouts timeouts = backend().config().timeouts();
        loop.armIn(deadline, timeouts.queueMs() > 0 ? timeouts.queueMs() : timeouts.connectMs());
    }

    private void onGranted(Place granted, ServerRuntime grantedServer, int position) {
        if (granted != place || state != State.QUEUED) {
            var _ = grantedServer.backendRuntime().release(grantedServer);
            return;
        }
        leaveQueue(position);
        assigned(grantedServer);
    }

    private void onSentBack(Place returned, int position) {
        if (returned == place && state == State.QUEUED) {
            boolean reloaded = successor() != null;
            long leftMs = leftMs();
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
        stream.figures().queued(held.server() != null, position);
        loop.disarm(deadline);
        ticket = null;
        place = new Place();
    }

    private void assigned(ServerRuntime chosen) {
        ServerRuntime before = previousServer;
        if (before != null) {
            countChange(before, chosen);
        }
        previousServer = null;
        server = chosen;
        stream.server(chosen);
        stream.figures().onServer();
        stream.timers().queueDone(loop.nowNs());
        dial();
    }

    /** A redispatch that finds another server counts as one, else as a retry. */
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

    private void dial() {
        state = State.DIALLING;
        stream.countServer(Counter.SESSIONS);
        loop.armIn(deadline, backend().config().timeouts().connectMs());
        ServerRuntime target = Check.present(server, "server to dial");
        if (results != null) {
            results.begin(target);
        }
        owner.dial(target);
    }

    /** The owner has a usable connection. */
    public void connected() {
        Check.state(state == State.DIALLING, "connected without a dial");
        loop.disarm(deadline);
        state = State.CONNECTED;
        hold.served();
        if (results != null) {
            results.connected();
        }
        Check.present(server, "dialled server").observer().connected();
        stream.timers().connectDone(loop.nowNs());
    }

    /** The head of the server's final response has come. */
    public void answered(HttpHead response) {
        if (results != null) {
            results.answered(response);
        }
    }

    /** The server gave no valid response; without effect after {@link #answered}. */
    public void unanswered() {
        if (results != null) {
            results.failed();
        }
    }

    /** Within {@code retries} and the retry budget, from which it takes one. */
    private boolean takeRetry() {
        return attempts < retries() && (results == null || results.mayRetry());
    }

    private void endAttempts(boolean unreachable) {
        if (results != null) {
            results.end(unreachable);
            results = null;
        }
    }

    /** The dial failed: retries, or ends with {@link Owner#unreachable}. */
    public void connectFailed(ErrorKind failure) {
        Check.state(state == State.DIALLING, "failure without a dial");
        loop.disarm(deadline);
        ServerRuntime failed = Check.present(server, "dialled server");
        failed.observer().connectionFailed();
        unanswered();
        if (!backend().part().retryOn().contains(RetryCondition.CONN_FAILURE) || !takeRetry()) {
            if (hold.mayWait(owner.waitingBytes())) {
                // The checks, if any, have not noticed yet that it is down.
                stream.timers().forgetConnection();
                leaveServer(failed);
                turnAround();
                return;
            }
            giveBackSlot();
            fail(failure);
            return;
        }
        tryAgain(failed, failure == ErrorKind.CONNECT_FAILED);
    }

    /**
     * The connection is lost and the request may be sent once more ({@code retry-on}).
     *
     * @param leave lets go of the connection, before the next is asked for
     * @return false, with nothing changed, when no retry is left
     */
    public boolean retryRequest(Runnable leave) {
        Check.state(state == State.CONNECTED, "retry without a connection");
        if (!takeRetry()) {
            return false;
        }
        ServerRuntime failed = Check.present(server, "server");
        leave.run();
        failed.observer().triedElsewhere();
        tryAgain(failed, false);
        return true;
    }

    /**
     * The server died before it answered a request that may safely be sent twice: sends it to
     * another if there is one ({@code option hold}). A request that kills servers must not kill
     * them all, so this is done no more often than {@code retries} says.
     *
     * @param leave as for {@link #retryRequest}
     * @return false, with nothing changed, when that is reached
     */
    public boolean replay(Runnable leave) {
        Check.state(state == State.CONNECTED, "replay without a connection");
        if (replays >= retries()) {
            return false;
        }
        leave.run();
        replays++;
        stream.figures().retried();
        stream.timers().forgetConnection();
        leaveServer(Check.present(server, "server"));
        choose();
        return true;
    }

    /**
     * An idle connection turned out to be dead before the server could have seen the request: dials
     * the same server afresh, which counts as no retry.
     */
    public void dialAgain() {
        Check.state(state == State.CONNECTED, "dial again without a connection");
        stream.timers().forgetConnection();
        dial();
    }

    private void tryAgain(ServerRuntime failed, boolean refused) {
        attempts++;
        stream.serverConnected(false);
        stream.figures().retried();
        stream.timers().forgetConnection();
        BackendPart part = backend().part();
        if (mayChange(failed, part)) {
            leaveServer(failed);
            if (refused && !failed.isResting() && !failed.isEjected() && !isSpreading(part)) {
                turnAround();
            } else {
                choose();
            }
            return;
        }
        stream.countServer(Counter.RETRIES);
        stream.countBackend(Counter.RETRIES);
        if (refused && !(failed.endpoint() instanceof EndpointSpec.Inet)) {
            // HAProxy makes no pause for a unix socket. It refuses at once: the timer unwinds the
            // stack.
            state = State.TURNAROUND;
            loop.armIn(deadline, 1);
        } else if (refused) {
            turnAround();
        } else {
            dial();
        }
    }

    /** Gives its slot back; the next choice prefers another, unless the client is bound to it. */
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

    /** Manual 4.2, "option redispatch", and HAProxy's immediate one for round robins. */
    private boolean mayChange(ServerRuntime failed, BackendPart part) {
        int interval = part.redispatchInterval();
        if (interval == 0 || stream.persistence().isForced()) {
            return false;
        }
        if (!failed.usable()) {
            return true;
        }
        boolean itsTurn =
                interval > 0
                        ? attempts % interval == 0
                        : attempts % Math.max(1, retries() + 1 + interval) == 0;
        return itsTurn || (!persistent && isSpreading(part));
    }

    /** Whether another server is as good, so that there is no point in waiting for this one. */
    private boolean isSpreading(BackendPart part) {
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

    private void timeIsOver() {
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

    /** Held requests become waiting ones when servers are up again, and the other way round. */
    private void queueTimeout() {
        if (backend().usableServers() > 0) {
            if (hold.isInside()) {
                hold.leave();
                armQueueTimeout();
                return;
            }
        } else if (hold.mayWait(owner.waitingBytes())) {
            loop.armIn(deadline, hold.leftMs());
            return;
        }
        giveUpPlace();
        fail(ErrorKind.QUEUE_TIMEOUT);
    }

    private void giveUpPlace() {
        // When it is too late to cancel, the grant finds a former place and gives the slot back.
        leaveQueue(backend().cancel(Check.present(ticket, "ticket")));
        stream.timers().queueDone(loop.nowNs());
    }

    private void fail(ErrorKind failure) {
        state = State.IDLE;
        server = null;
        hold.giveUp();
        endAttempts(true);
        owner.unreachable(failure);
    }

    /** Gives the server's slot back, if one is held, and stops whatever is under way. */
    public void release() {
        endAttempts(false);
        stop();
        hold.giveUp();
    }

    private void stop() {
        if (state == State.QUEUED) {
            giveUpPlace();
        }
        loop.disarm(deadline);
        state = State.IDLE;
        giveBackSlot();
    }

    private void giveBackSlot() {
        ServerRuntime held = server;
        server = null;
        if (held != null) {
            stream.figures().leftServer(held.backendRuntime().release(held));
        }
    }

    /** The stream ends for good. */
    public void close() {
        release();
        loop.forget(deadline);
    }
}
