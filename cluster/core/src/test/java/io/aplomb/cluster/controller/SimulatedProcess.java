package io.aplomb.cluster.controller;

import java.util.ArrayDeque;
import java.util.Deque;

/** A simulated process. Its events wait while it is paused, and are dropped once it has exited. */
final class SimulatedProcess {
    private final EventQueue events;
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private boolean paused;
    private boolean exited;

    SimulatedProcess(EventQueue events) {
        this.events = events;
    }

    void after(long delayMs, Runnable action) {
        afterNs(delayMs * EventQueue.MS, action);
    }

    void afterNs(long delayNs, Runnable action) {
        events.after(delayNs, () -> run(action));
    }

    void run(Runnable action) {
        if (paused && !exited) {
            waiting.add(action);
        } else if (!exited) {
            action.run();
        }
    }

    boolean isRunning() {
        return !paused && !exited;
    }

    void pause() {
        paused = true;
    }

    void resume() {
        paused = false;
        while (isRunning() && !waiting.isEmpty()) {
            waiting.remove().run();
        }
    }

    void exit() {
        exited = true;
    }
}
