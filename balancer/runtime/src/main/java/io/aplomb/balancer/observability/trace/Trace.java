package io.aplomb.balancer.observability.trace;

import io.aplomb.balancer.observability.trace.TraceSource.Event;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The settings and the state of one source's trace. Any thread. */
public final class Trace {

    /** A waiting one runs from its next start event on. */
    public enum State {
        STOPPED,
        WAITING,
        RUNNING
    }

    /** What an event can be made to do. */
    public enum Action {
        REPORT,
        START,
        STOP,
        PAUSE
    }

    /** Errors, then what users observe, then steps of checks; the last three add nothing. */
    public enum Level {
        ERROR,
        USER,
        PROTO,
        STATE,
        DATA,
        DEVELOPER
    }

    /** The event alone, then its summary; from {@code ADVANCED} on, its details too. */
    public enum Verbosity {
        QUIET,
        CLEAN,
        MINIMAL,
        SIMPLE,
        ADVANCED,
        COMPLETE
    }

    /** What events must have in common with the first one to be looked at. */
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

    /** What an event happens to; asked on the thread that reports it. */
    public interface Subject {
        /**
         * Equal for those that a criterion does not tell apart; null where it says nothing of this
         * one.
         */
        @Nullable Object identity(Lock criterion);

        String summary();

        String details();
    }

    /** The sink that drops all. */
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

    /** Goes to a state at once, and forgets what it was locked on. */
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

    public synchronized boolean does(Action action, Event event) {
        return triggers.contains(new Trigger(action, event));
    }

    /** A stopped trace that is given a start event waits for it. */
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

    /** Something has happened. Never waits for the sink. */
    public void report(Event event, Level importance, Subject subject) {
        String to = sink;
        if (isOn()
                && advance(event, subject)
                && importance.compareTo(level) <= 0
                && !to.equals(NO_SINK)) {
            sinks.accept(to, line(event, importance, subject));
        }
    }

    /** Lets an event start, pause or stop the trace; whether it is to be reported. */
    private synchronized boolean advance(Event event, Subject subject) {
        if (state == State.WAITING && does(Action.START, event)) {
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
        if (does(Action.STOP, event)) {
            state(State.STOPPED);
        } else if (does(Action.PAUSE, event)) {
            state(State.WAITING);
        }
        return does(Action.REPORT, event);
    }

    private String line(Event event, Level importance, Subject subject) {
        String decoded =
                switch (verbosity) {
                    case QUIET -> "";
                    case CLEAN, MINIMAL, SIMPLE -> " : " + subject.summary();
                    case ADVANCED, COMPLETE -> " : " + subject.summary() + subject.details();
                };
        // What peers send must neither end the line nor steer a terminal.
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
