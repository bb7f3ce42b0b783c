package io.aplomb.platform.plan;

import io.aplomb.platform.compile.Background;
import io.aplomb.platform.compile.Build;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.PlatformOperation;
import io.aplomb.sites.model.Item;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The part of a plan for builds, release commands, workers and jobs. Not thread-safe. */
record DeploymentSteps(Draft draft) {
    /**
     * Adds the steps that precede the first change of an instance. The standby site's database is
     * read-only.
     */
    void prepare() {
        for (Build build : draft.desired.builds()) {
            build.machines().stream()
                    .filter(machine -> !draft.observed.has(machine, build.sign()))
                    .forEach(machine -> draft.changes.add(new Step.RunBuild(machine, build)));
        }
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
     * Adds the steps for the workers and jobs. Former ones stop first, so that a worker that
     * becomes single never runs twice.
     */
    void background() {
        Background.all(draft.observed.cib()).stream()
                .filter(each -> !draft.desired.resources().contains(each.id()))
                .forEach(this::remove);
        boolean active = Health.isActive(draft.observed.snapshot());
        List<Background> changed = new ArrayList<>();
        for (Background each : draft.desired.background()) {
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
