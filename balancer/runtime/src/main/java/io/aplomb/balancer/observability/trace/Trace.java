package io.aplomb.balancer.observability.trace;

import io.aplomb.balancer.observability.trace.TraceSource.Event;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Settings and state of the trace of one source. Thread-safe. */
public final class Trace {

    /** The trace state. A waiting trace starts running at its next start event. */
    public enum State {
        STOPPED,
        WAITING,
        RUNNING
    }

    /** The actions that an event can trigger. */
    public enum Action {
        REPORT,
        START,
        STOP,
        PAUSE
    }

    /**
     * Trace levels: errors, then user-visible events, then check steps. The last three add nothing.
     */
    public enum Level {
        ERROR,
        USER,
        PROTO,
        STATE,
        DATA,
        DEVELOPER
    }

    /**
     * Output detail: the event alone, then with its summary, and from {@code ADVANCED} on also with
     * its details.
     */
    public enum Verbosity {
        QUIET,
        CLEAN,
        MINIMAL,
        SIMPLE,
        ADVANCED,
        COMPLETE
    }

    /** The lock-on criterion, which later events must share with the first one to be traced. */
    public enum Lock {
        BACKEND,
        CHECK,
        CONNECTION,
        FRONTEND,
        LISTENER,
        NOTHING,
        SERVER,
        SESSION,
        THREAD
    }

    /** The object to which an event applies. Its methods are called on the reporting thread. */
    public interface Subject {
        /**
         * Returns the value to compare for a lock-on criterion, or null if the criterion does not
         * apply.
         */
        @Nullable Object identity(Lock criterion);

        String summary();

        String details();
    }

    /** The sink that discards everything. */
    public static final String NO_SINK = "none";

    private final TraceSource source;
    private final BiConsumer<String, String> sinks;
    private final Runnable stateChanged;
    private final Set<Trigger> triggers = new HashSet<>();
    private volatile State state = State.STOPPED;
    private volatile String sink = NO_SINK;
    private volatile Level level = Level.USER;
    private volatile Verbosity verbosity = Verbosity.CLEAN;
    private Lock lock = Lock.NOTHING;
    private @Nullable Object lockedOn;

    private record Trigger(Action action, Event event) {}

    Trace(TraceSource source, BiConsumer<String, String> sinks, Runnable stateChanged) {
        this.stateChanged = stateChanged;
        this.source = source;
        this.sinks = sinks;
        for (Event event : Event.values()) {
            triggers.add(new Trigger(Action.REPORT, event));
        }
    }

    public TraceSource source() {
        return source;
    }

    public State state() {
        return state;
    }

    /** Changes the state immediately and clears the lock-on target. */
    public synchronized void state(State next) {
        state = next;
        lockedOn = null;
        stateChanged.run();
    }

    public boolean isOn() {
        return state != State.STOPPED;
    }

    public String sink() {
        return sink;
    }

    public void sink(String name) {
        sink = name;
    }

    public Level level() {
        return level;
    }

    public void level(Level highest) {
        level = highest;
    }

    public Verbosity verbosity() {
        return verbosity;
    }

    public void verbosity(Verbosity wanted) {
        verbosity = wanted;
    }

    public synchronized Lock lock() {
        return lock;
    }

    public synchronized void lock(Lock criterion) {
        lock = criterion;
        lockedOn = null;
    }

    public synchronized boolean isEnabled(Action action, Event event) {
        return triggers.contains(new Trigger(action, event));
    }

    /**
     * Enables or disables an action for an event. Enabling a start event makes a stopped trace wait
     * for it.
     */
    public synchronized void set(Action action, Event event, boolean on) {
        if (!on) {
            triggers.remove(new Trigger(action, event));
            return;
        }
        triggers.add(new Trigger(action, event));
        if (action == Action.START && state == State.STOPPED) {
            state(State.WAITING);
        }
    }

    /** Reports an event. Never blocks on the sink. */
    public void report(Event event, Level importance, Subject subject) {
        String to = sink;
        if (isOn()
                && advance(event, subject)
                && importance.compareTo(level) <= 0
                && !to.equals(NO_SINK)) {
            sinks.accept(to, line(event, importance, subject));
        }
    }

    /** Applies the event's start, pause and stop triggers, and returns whether to report it. */
    private synchronized boolean advance(Event event, Subject subject) {
        if (state == State.WAITING && isEnabled(Action.START, event)) {
            state = State.RUNNING;
        }
        if (state != State.RUNNING) {
            return false;
        }
        Object identity = subject.identity(lock);
        if (lockedOn != null && !lockedOn.equals(identity)) {
            return false;
        }
        lockedOn = identity;
        if (isEnabled(Action.STOP, event)) {
            state(State.STOPPED);
        } else if (isEnabled(Action.PAUSE, event)) {
            state(State.WAITING);
        }
        return isEnabled(Action.REPORT, event);
    }

    private String line(Event event, Level importance, Subject subject) {
        String decoded =
                switch (verbosity) {
                    case QUIET -> "";
                    case CLEAN, MINIMAL, SIMPLE -> " : " + subject.summary();
                    case ADVANCED, COMPLETE -> " : " + subject.summary() + subject.details();
                };
        // Data from peers must not inject line breaks or terminal control characters.
        return "[%s|%d|%s] %s%s"
                .formatted(
                        source.label(),
                        importance.ordinal(),
                        source.label(event),
                        source.description(event),
                        decoded.replace("\r", "\\r")
                                .replace("\n", "\\n")
                                .replaceAll("[^ -~]", "."));
    }
}
