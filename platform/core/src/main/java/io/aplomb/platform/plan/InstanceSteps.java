package io.aplomb.platform.plan;

import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.Instance;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The part of a plan for the applications' instances. Not thread-safe. */
final class InstanceSteps {
    private final Draft draft;
    private final Map<String, Instance> known = new LinkedHashMap<>();
    private final List<Instance> former;

    /** The applications whose first changed instance has been planned. */
    private final Set<String> compared = new HashSet<>();

    /** At the standby site nothing runs, so there is nothing to drain or to check. */
    private final boolean running;

    InstanceSteps(Draft draft) {
        this.draft = draft;
        this.running = Health.isActive(draft.observed.snapshot());
        Instance.all(draft.observed.cib()).stream()
                .filter(instance -> draft.covers(instance.application()))
                .forEach(each -> known.put(each.id(), each));
        Set<String> wanted =
                draft.desired.instances().stream().map(Instance::id).collect(Collectors.toSet());
        this.former = known.values().stream().filter(each -> !wanted.contains(each.id())).toList();
    }

    /**
     * Plans the start of new instances and the replacement of changed ones. An interrupted change
     * is finished first, because its instance may be out of service. Of the others, those that do
     * not serve are replaced first, because that takes no capacity away. But the file servers
     * precede all, because a new instance refers to their new files. An instance whose machine is
     * away comes last, because it cannot be checked.
     */
    void startAndReplace() {
        List<Instance> instances = draft.desired.instances();
        List<Instance> kept =
                instances.stream().filter(each -> known.containsKey(each.id())).toList();
        kept.stream().filter(this::isInterrupted).forEach(this::replace);
        instances.stream().filter(each -> !known.containsKey(each.id())).forEach(this::start);
        kept.stream()
                .filter(each -> !isInterrupted(each))
                .sorted(
                        Comparator.comparing((Instance instance) -> !instance.isFileServer())
                                .thenComparing(this::isAway)
                                .thenComparing(each -> !isUnchecked(each))
                                .thenComparing(
                                        each -> Health.isServing(draft.observed.snapshot(), each)))
                .forEach(this::replace);
    }

    /** Returns the applications with an instance that restarts for another health check. */
    Set<String> withChangedChecks() {
        Set<String> names = new TreeSet<>();
        for (Instance each : draft.desired.instances()) {
            Instance old = known.get(each.id());
            if (running && old != null && !old.hasCheckOf(each)) {
                names.add(each.application());
            }
        }
        return names;
    }

    private boolean isInterrupted(Instance instance) {
        return isPending(instance) && !isAway(instance);
    }

    private boolean isAway(Instance instance) {
        return draft.isAway(instance.machine());
    }

    /**
     * Returns whether an unfinished run has changed an instance, whose errors are yet to be
     * compared.
     */
    private boolean isUnchecked(Instance instance) {
        return draft.observed.unfinished().concerns(instance.id());
    }

    private boolean isPending(Instance instance) {
        return draft.observed.journal().pendingInstances().contains(instance.id());
    }

    private void start(Instance instance) {
        if (Definition.find(draft.observed.cib(), instance.id()).isPresent()) {
            draft.obstacles.add(
                    "the cluster has a resource '%s', which apply did not create"
                            .formatted(instance.id()));
        }
        for (Instance old : former) {
            confirmOverlap(old, instance);
            Set<Integer> shared = new TreeSet<>(ports(instance));
            shared.retainAll(ports(old));
            if (!shared.isEmpty()
                    && (old.machine().equals(instance.machine())
                            || old.machine().isEmpty()
                            || instance.machine().isEmpty())) {
                draft.obstacles.add(
                        "%s needs port %d, which %s uses until it is removed; %s"
                                .formatted(
                                        instance.id(),
                                        shared.iterator().next(),
                                        old.id(),
                                        portAdvice(instance)));
            }
        }
        draft.changes.add(
                running
                        ? new Step.Start(instance)
                        : new Step.Define(
                                instance.id(), Optional.empty(), instance.definition().disabled()));
    }

    /** A former instance stops only after the new one has started, even if one is single. */
    private void confirmOverlap(Instance old, Instance instance) {
        if (running
                && old.application().equals(instance.application())
                && old.isSingle() != instance.isSingle()
                && !old.isFileServer()
                && !instance.isFileServer()) {
            draft.confirm(
                    "single",
                    "%s and %s run at the same time until the change has ended"
                            .formatted(old.id(), instance.id()));
        }
    }

    private String portAdvice(Instance instance) {
        return former.stream()
                .filter(old ->
                        old.application().equals(instance.application())
                                && !old.isFileServer()
                                && !instance.isFileServer()
                                && old.port() != instance.port())
                .map(old ->
                        "choose another port, or keep the present one with 'port: %d'"
                                .formatted(old.port()))
                .findFirst()
                .orElse("choose another port");
    }

    private static List<Integer> ports(Instance instance) {
        return List.of(instance.port(), instance.checkUrl().getPort());
    }

    private void replace(Instance wanted) {
        Instance old = Objects.requireNonNull(known.get(wanted.id()));
        Instance instance = wanted.replacing(old);
        if (old.equals(instance) && !isPending(instance)) {
            if (running && isUnchecked(instance)) {
                compareErrors(instance);
            }
            return;
        }
        if (Definition.isHeld(draft.observed.cib(), instance.id())) {
            draft.obstacles.add(
                    "%s is disabled or unmanaged, so its change cannot be checked"
                            .formatted(instance.id()));
        }
        if (running) {
            if (old.port() != instance.port()
                    && draft.desired.platform().entry().balanced()
                    && !instance.isSingle()) {
                draft.confirm(
                        "pause",
                        "%s does not answer from the restart of its last instance until the balancers have its new port"
                                .formatted(instance.application()));
            }
            draft.changes.add(new Step.Replace(old, instance));
            noteLastInstance(instance);
            compareErrors(instance);
        } else {
            draft.define(instance.id(), instance.definition());
        }
    }

    private void noteLastInstance(Instance instance) {
        List<Instance> peers = peers(instance);
        if (!instance.isFileServer()
                && !isAway(instance)
                && !peers.isEmpty()
                && peers.stream().allMatch(this::isAway)) {
            draft.notes.add(
                    "%s is the only instance of %s that serves, so requests wait for up to 10 s while it restarts"
                            .formatted(instance.id(), instance.application()));
        }
    }

    private List<Instance> peers(Instance instance) {
        return known.values().stream()
                .filter(each ->
                        each.application().equals(instance.application())
                                && !each.isFileServer()
                                && !each.id().equals(instance.id()))
                .toList();
    }

    private void compareErrors(Instance instance) {
        boolean wanted =
                draft.desired.platform().applications().stream()
                        .anyMatch(each ->
                                each.name().equals(instance.application())
                                        && each.routing().compareErrors());
        if (!wanted
                || instance.isFileServer()
                || isAway(instance)
                || !compared.add(instance.application())) {
            return;
        }
        List<Instance> others =
                peers(instance).stream()
                        .filter(each -> !isAway(each) && !draft.desired.instances().contains(each))
                        .toList();
        if (!others.isEmpty()) {
            draft.changes.add(new Step.CompareErrors(instance, others));
        }
    }

    void retire() {
        former.forEach(each ->
                draft.changes.add(
                        running
                                ? new Step.Retire(each)
                                : new Step.Delete(each.id(), each.definition())));
    }
}
