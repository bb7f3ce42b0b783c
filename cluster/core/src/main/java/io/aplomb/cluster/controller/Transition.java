package io.aplomb.cluster.controller;

import io.aplomb.cluster.rules.Scores;
import io.aplomb.cluster.schedule.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Execution state of the steps of one scheduler decision. Not thread-safe. */
final class Transition {
    private enum Status {
        WAITING,
        /** Submitted to the log, or handed to the component that performs it. */
        DISPATCHED,
        /** An operation request that is committed to the log. */
        COMMITTED,
        DONE,
        FAILED
    }

    private final long number;
    private final Map<Integer, Step> steps = new LinkedHashMap<>();
    private final Map<Integer, Status> status = new HashMap<>();
    private boolean aborted;
    private boolean started;

    Transition(long number, List<Step> steps) {
        this.number = number;
        for (Step step : steps) {
            this.steps.put(step.id(), step);
            status.put(step.id(), Status.WAITING);
        }
    }

    long number() {
        return number;
    }

    /**
     * Aborts the transition after an unexpected event. Only steps of infinite priority still start.
     */
    void abort() {
        aborted = true;
    }

    /**
     * Returns the steps that can start now and marks them as dispatched. Pseudo-actions are
     * completed on the way.
     *
     * @param limit the maximum number of steps to return
     */
    List<Step> take(int limit) {
        List<Step> taken = new ArrayList<>();
        boolean progress = true;
        while (progress) {
            progress = false;
            for (Step step : steps.values()) {
                if (!isReady(step)) {
                    continue;
                }
                if (step.kind() == Step.Kind.PSEUDO) {
                    status.put(step.id(), Status.DONE);
                    progress = true;
                } else if (taken.size() < limit) {
                    status.put(step.id(), Status.DISPATCHED);
                    taken.add(step);
                    started = true;
                }
            }
        }
        return taken;
    }

    private boolean isReady(Step step) {
        boolean urgent = step.priority() >= Scores.INFINITY;
        if (status.get(step.id()) != Status.WAITING
                || (aborted && step.kind() != Step.Kind.PSEUDO && !urgent)) {
            return false;
        }
        for (int input : step.inputs()) {
            Status before = status.getOrDefault(input, Status.DONE);
            if (before != Status.DONE && !(urgent && before == Status.FAILED)) {
                return false;
            }
        }
        return true;
    }

    int inFlightCount() {
        return (int) status.keySet().stream().filter(this::isInFlight).count();
    }

    private boolean isInFlight(int step) {
        Status now = status.get(step);
        return now == Status.DISPATCHED || now == Status.COMMITTED;
    }

    /** Records that a step's request is committed. */
    void committed(int step) {
        status.replace(step, Status.DISPATCHED, Status.COMMITTED);
    }

    /** Fails the committed steps whose request is no longer pending but produced no result. */
    void failLost(Predicate<Step> stillPending) {
        for (Step step : steps.values()) {
            if (status.get(step.id()) == Status.COMMITTED && !stillPending.test(step)) {
                failed(step.id());
            }
        }
    }

    /** Returns whether no step is in flight and none can start. */
    boolean isFinished() {
        return inFlightCount() == 0 && steps.values().stream().noneMatch(this::isReady);
    }

    /** Returns whether any step was dispatched, whatever its result. */
    boolean wasStarted() {
        return started;
    }

    /** Returns whether all steps succeeded. */
    boolean isComplete() {
        return status.values().stream().allMatch(each -> each == Status.DONE);
    }

    /** Completes a step. Returns false if it was not in flight. */
    boolean done(int step) {
        if (!isInFlight(step)) {
            return false;
        }
        status.put(step, Status.DONE);
        return true;
    }

    /** Fails a step and aborts the transition. */
    void failed(int step) {
        if (isInFlight(step)) {
            status.put(step, Status.FAILED);
        }
        aborted = true;
    }

    /** Completes the matching in-flight steps. Returns false if there are none. */
    boolean done(Predicate<Step> wanted) {
        boolean any = false;
        for (Step step : steps.values()) {
            if (isInFlight(step.id()) && wanted.test(step)) {
                status.put(step.id(), Status.DONE);
                any = true;
            }
        }
        return any;
    }

    /** Fails the matching in-flight steps and aborts the transition if there are any. */
    void failed(Predicate<Step> wanted) {
        for (Step step : steps.values()) {
            if (isInFlight(step.id()) && wanted.test(step)) {
                failed(step.id());
            }
        }
    }
}
