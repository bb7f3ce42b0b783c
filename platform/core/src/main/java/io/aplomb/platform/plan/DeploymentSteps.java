package io.aplomb.platform.plan;

import io.aplomb.platform.compile.Background;
import io.aplomb.platform.compile.Build;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.compile.PlatformOperation;
import io.aplomb.sites.model.Item;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The part of a plan for builds, release commands, workers and jobs. Not thread-safe. */
record DeploymentSteps(Draft draft) {
    void build() {
        for (Build build : draft.desired.builds()) {
            build.machines().stream()
                    .filter(machine -> !draft.observed.has(machine, build.sign()))
                    .forEach(machine -> draft.changes.add(new Step.RunBuild(machine, build)));
        }
    }

    /** Adds the release commands. The standby site's database is read-only. */
    void release() {
        if (Health.isActive(draft.observed.snapshot())) {
            for (PlatformOperation.RunRelease release : draft.desired.releases()) {
                String machine =
                        draft.machinesOf(release.task().application()).stream()
                                .filter(name -> !draft.isOffline(name))
                                .findFirst()
                                .orElse(release.machine());
                draft.perform(new PlatformOperation.RunRelease(machine, release.task()));
            }
        }
    }

    /**
     * Adds the steps for the workers that must precede the servers: a new server can queue tasks
     * that an old worker would discard. The workers of a new application come after its servers,
     * which may create what they need.
     */
    void consumers() {
        background(this::isConsumer);
    }

    /** Adds the steps for the jobs and the other workers. */
    void others() {
        background(resource -> !isConsumer(resource));
    }

    private boolean isConsumer(Background resource) {
        return !resource.isJob()
                && !Instance.of(draft.observed.cib(), resource.application()).isEmpty();
    }

    /** Former resources stop first, so that a worker that becomes single never runs twice. */
    void background(Predicate<Background> selected) {
        Background.all(draft.observed.cib()).stream()
                .filter(selected.and(each -> draft.covers(each.application())))
                .filter(each -> !draft.desired.resources().contains(each.id()))
                .forEach(this::remove);
        boolean active = Health.isActive(draft.observed.snapshot());
        List<Background> changed = new ArrayList<>();
        for (Background each : draft.desired.background().stream().filter(selected).toList()) {
            Optional<Definition> known = Definition.find(draft.observed.cib(), each.id());
            if (known.equals(Optional.of(each.definition()))
                    && !(active && draft.observed.unfinished().concerns(each.id()))) {
                continue;
            }
            if (Definition.isHeld(draft.observed.cib(), each.id())) {
                draft.obstacles.add(
                        "%s is disabled or unmanaged, so its change cannot be checked"
                                .formatted(each.id()));
            }
            // The standby site enables a new resource once it follows the ticket.
            draft.define(
                    each.id(),
                    active || known.isPresent() ? each.definition() : each.definition().disabled());
            if (!each.definition().machines().stream().allMatch(draft::isAway)) {
                changed.add(each);
            }
        }
        if (active && !changed.isEmpty()) {
            draft.changes.add(new Step.Watch(changed));
        }
    }

    private void remove(Background former) {
        draft.forget(
                new PlatformOperation.Share(new Item(Item.Kind.RESOURCE, former.id()), "").key());
        draft.changes.add(new Step.Delete(former.id(), former.definition()));
    }
}
