package io.aplomb.cluster.agent;

import io.aplomb.cluster.controller.OperationResult.Status;
import io.aplomb.cluster.watchdog.Hold;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tracks the resources that are active on this node according to operation results, and how the watchdog can stop each. <p>A resource is assumed to depend on all those that had already started when its own start began, because dependents always start after their dependencies. <p>Thread-safe. */
final class Holds {

    private final ExecutorListener listener;
    private final Map<String, Held> held = new LinkedHashMap<>();

    /** One held resource. @param call the last call, kept so that the resource can be stopped @param told whether the watchdog has received this state */
    record Held(
            AgentCall call,
            Agent agent,
            Hold hold,
            boolean started,
            boolean promoted,
            boolean told) {

        Held without(String needed) {
            if (!hold.needs().contains(needed)) {
                return this;
            }
            Set<String> needs = new HashSet<>(hold.needs());
            needs.remove(needed);
            return new Held(call, agent, hold.needing(needs), started, promoted, told);
        }

        Held known() {
            return new Held(call, agent, hold, started, promoted, true);
        }
    }

    Holds(ExecutorListener listener) {
        this.listener = listener;
    }

    /** Records the resource as held before an operation that may activate it. */
    void before(Agent agent, AgentCall call) {
        switch (call.operation()) {
            case "start", "migrate_from" -> hold(agent, call, false, false);
            case "promote" -> hold(agent, call, true, true);
            default -> {}
        }
    }

    /** Updates the state from the result of a finished operation. */
    void after(Agent agent, AgentCall call, AgentAnswer answer, boolean probe) {
        if (answer.status() != Status.DONE) {
            return;
        }
        int rc = answer.rc();
        switch (call.operation()) {
            case "start", "migrate_from", "demote" -> {
                if (rc == Ocf.SUCCESS) {
                    hold(agent, call, false, true);
                }
            }
            case "stop" -> {
                if (rc == Ocf.SUCCESS) {
                    release(call.resource());
                }
            }
            case "monitor" -> {
                if (Ocf.isActive(rc)) {
                    if (!isHeldAs(call.resource(), isPromoted(rc))) {
                        hold(agent, call, isPromoted(rc), true);
                    }
                } else if (probe && rc == Ocf.NOT_RUNNING) {
                    // Only a probe counts: from a recurring monitor, this code may mean that part
                    // of the resource is still running.
                    release(call.resource());
                }
            }
            default -> {}
        }
    }

    private static boolean isPromoted(int rc) {
        return rc == Ocf.RUNNING_PROMOTED
                || rc == Ocf.FAILED_PROMOTED
                || rc == Ocf.DEGRADED_PROMOTED;
    }

    /** Returns whether the resource has started here and is unchanged. In that case a monitor, which has its own parameters, must not replace the entry. */
    private synchronized boolean isHeldAs(String resource, boolean promoted) {
        Held one = held.get(resource);
        return one != null && one.told() && one.started() && one.promoted() == promoted;
    }

    private void hold(Agent agent, AgentCall call, boolean promoted, boolean started) {
        Hold hold;
        synchronized (this) {
            Held former = held.get(call.resource());
            Set<String> needs = former == null ? startedBefore() : former.hold().needs();
            Relief relief = agent.relief(call.withStopTimeout()).orElse(null);
            if (relief == null) {
                return;
            }
            hold =
                    new Hold(
                            call.resource(),
                            needs,
                            relief.removals(),
                            relief.stop(),
                            promoted ? relief.demote() : List.of(),
                            relief.processes());
            boolean known = former != null && former.told() && former.hold().equals(hold);
            boolean everStarted = started || (former != null && former.started());
            held.put(call.resource(), new Held(call, agent, hold, everStarted, promoted, known));
            if (known) {
                return;
            }
        }
        listener.held(hold);
        synchronized (this) {
            held.computeIfPresent(call.resource(), (_, one) -> one.known());
        }
    }

    private Set<String> startedBefore() {
        Set<String> names = new LinkedHashSet<>();
        held.forEach(
                (name, one) -> {
                    if (one.started()) {
                        names.add(name);
                    }
                });
        return names;
    }

    /** Removes a resource, including from the dependencies of others, because the direction of a dependency may be reversed when it starts again. */
    private void release(String resource) {
        List<Hold> changed = new ArrayList<>();
        synchronized (this) {
            if (held.remove(resource) == null) {
                return;
            }
            held.replaceAll(
                    (_, one) -> {
                        Held without = one.without(resource);
                        if (without != one) {
                            changed.add(without.hold());
                        }
                        return without;
                    });
        }
        listener.released(resource);
        changed.forEach(listener::eased);
    }

    /** Returns the held resources in start order. */
    synchronized List<Held> all() {
        return List.copyOf(held.values());
    }
}
