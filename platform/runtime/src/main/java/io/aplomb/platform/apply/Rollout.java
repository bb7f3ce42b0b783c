package io.aplomb.platform.apply;

import io.aplomb.api.platform.ClusterOverview.NodeState;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.cluster.controller.FormerSecrets;
import io.aplomb.cluster.controller.SecretReferences;
import io.aplomb.cluster.model.Element;
import io.aplomb.platform.compile.Background;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.plan.Backlog;
import io.aplomb.platform.plan.Health;
import io.aplomb.platform.plan.History;
import io.aplomb.platform.plan.Journal;
import io.aplomb.platform.plan.Rollback;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.platform.plan.Step;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The restart or the rollback of one application, an instance at a time. The caller holds the
 * {@link RunLock}. Either can be repeated after an interruption.
 *
 * @param out receives the lines of the progress
 */
public record Rollout(Cluster cluster, String application, Consumer<String> out) {
    /**
     * Restarts the servers and the workers, which then have the current values of their secrets.
     */
    public void restart() throws IOException, InterruptedException {
        Element cib = begin();
        PlatformSnapshot snapshot = cluster.snapshot();
        for (Instance each :
                Instance.of(cib, application).stream()
                        .sorted(Comparator.comparing(it -> Health.isServing(snapshot, it)))
                        .toList()) {
            out.accept("drain, restart and check " + each.id());
            Instance renewed = Instance.of(each.definition().with(FormerSecrets.NONE));
            try {
                if (renewed.equals(each)) {
                    instances().restart(each);
                } else {
                    replace(new Step.Replace(each, renewed));
                }
            } catch (IOException failed) {
                instances().readmitAfter(failed, each);
                throw failed;
            }
        }
        for (Background each : Background.of(cib, application)) {
            if (!each.definition().formerSecrets().equals(FormerSecrets.NONE)) {
                out.accept("give %s the new secrets".formatted(each.id()));
                new Definitions(cluster).install(each.definition().with(FormerSecrets.NONE));
            } else if (!each.isJob()
                    && Health.location(cluster.snapshot(), each.id()).isPresent()) {
                out.accept("restart " + each.id());
                new Definitions(cluster).restart(each.id());
            }
        }
        new Definitions(cluster).removeFormerSecrets();
    }

    /**
     * Returns to a release, which becomes the newest. It runs no release command. An instance that
     * fails its check gets its former definition back.
     *
     * @param number empty for the one that served before the last change
     */
    public void rollBack(Optional<Integer> number) throws IOException, InterruptedException {
        Element cib = begin();
        List<History.Release> releases = cluster.local().applications().history().of(application);
        int wanted = number.isPresent() ? number.get() : previous(releases);
        History.Release target =
                releases.stream()
                        .filter(each -> each.number() == wanted)
                        .findFirst()
                        .orElseThrow(() ->
                                new IOException(
                                        "there is no such release; see: aplomb app releases "
                                                + application));
        if (target.origin().isPresent()) {
            new ApplicationChange(cluster, application, out).returnTo(target.origin().get());
        } else {
            restoreParameters(target, cib);
        }
        boolean held =
                cluster.local().read(RunValue.HELD_RELEASES).origins().containsKey(application);
        out.accept(
                "%s is back at release %d. %s"
                        .formatted(
                                application,
                                target.number(),
                                held
                                        ? "It stays there until it is changed, or until: aplomb apply --again "
                                                + application
                                        : "The next apply deploys the platform file's version."));
    }

    /** Returns to a release of version 1.0.0-rc2, which has recorded only the parameters. */
    private void restoreParameters(History.Release target, Element cib)
            throws IOException, InterruptedException {
        List<Step> steps =
                new ArrayList<>(
                        target.rollback(cib)
                                .orElseThrow(() ->
                                        new IOException(
                                                "release %d had other instances, workers or jobs; apply its platform file instead"
                                                        .formatted(target.number()))));
        Journal journal = new Observer(cluster).journal();
        steps.removeIf(each -> changesNothing(each, journal));
        PlatformSnapshot snapshot = cluster.snapshot();
        steps.sort(
                Comparator.comparing(each ->
                        !(each instanceof Step.Replace it)
                                || Health.isServing(snapshot, it.instance())));
        // The present file servers have the files of both releases.
        steps.sort(
                Comparator.comparing(step ->
                        step instanceof Step.Replace replace && replace.instance().isFileServer()));
        for (Step step : steps) {
            out.accept(step.description());
            if (step instanceof Step.Replace it) {
                replace(it);
            } else if (step instanceof Step.Define it) {
                new Definitions(cluster).install(it.definition());
            }
        }
        Element after = new Observer(cluster).cib();
        cluster.local()
                .update(RunValue.ROLLBACK, known -> known.without(target.resources().keySet()));
        cluster.local()
                .applications()
                .record(history ->
                        history.with(
                                application, after, Optional.empty(), System.currentTimeMillis()));
    }

    /** The version of an unfinished apply is no release, so the newest one has preceded it. */
    private int previous(List<History.Release> releases) throws IOException {
        if (releases.isEmpty()) {
            return 0;
        }
        History.Release newest = releases.getLast();
        Rollback unfinished = cluster.local().read(RunValue.ROLLBACK);
        if (newest.resources().keySet().stream().anyMatch(unfinished::concerns)) {
            return newest.number();
        }
        requireNoLaterSecret(newest);
        return newest.number() - 1;
    }

    /** The new value of a secret makes no release, so a rollback would undo another change. */
    private void requireNoLaterSecret(History.Release newest) throws IOException {
        Map<String, Long> timesMs =
                Objects.requireNonNullElse(cluster.local().state().secretTimesMs(), Map.of());
        List<String> later =
                SecretReferences.in(newest.resources().toString()).stream()
                        .filter(name -> timesMs.getOrDefault(name, 0L) > newest.timeMs())
                        .sorted()
                        .toList();
        if (!later.isEmpty()) {
            throw new IOException(
                    """
                    nothing was changed, because the last change of %1$s was a secret (%2$s), which a rollback does not restore
                      to return to its former value: aplomb secret set %3$s, and then: aplomb apply
                      to return to earlier files with the new value, add a number from: aplomb app releases %1$s\
                    """
                            .formatted(application, String.join(", ", later), later.getFirst()));
        }
    }

    private static boolean changesNothing(Step step, Journal journal) {
        if (step instanceof Step.Replace(Instance previous, Instance instance)) {
            return previous.equals(instance) && !journal.pendingInstances().contains(instance.id());
        }
        return step instanceof Step.Define define
                && define.previous().equals(Optional.of(define.definition()));
    }

    void replace(Step.Replace step) throws IOException, InterruptedException {
        try {
            instances().replace(step.instance());
        } catch (IOException failed) {
            out.accept(
                    "restore %s, because %s".formatted(step.previous().id(), failed.getMessage()));
            instances().replace(step.previous());
            throw failed;
        }
    }

    private Instances instances() {
        return new Instances(cluster, line -> out.accept(Applier.INDENT + line));
    }

    /** Returns the configuration, or fails if the instances cannot be restarted now. */
    Element begin() throws IOException {
        PlatformSnapshot snapshot = cluster.snapshot();
        if (!Health.isActive(snapshot)) {
            throw new IOException("this is the standby site; run the command at the active one");
        }

        Element cib = new Observer(cluster).cib();
        for (Instance each : Instance.of(cib, application)) {
            if (Optional.ofNullable(snapshot.cluster()).stream()
                    .flatMap(overview -> overview.nodes().stream())
                    .anyMatch(node ->
                            node.name().equals(each.machine())
                                    && node.state() == NodeState.STANDBY)) {
                throw new IOException(Health.standbyAdvice(each.machine()));
            }
            if (Definition.isHeld(cib, each.id())
                    || !(each.machine().isEmpty()
                            || Health.isOnline(snapshot, each.machine())
                            || Backlog.isOffline(snapshot, each.machine()))) {
                throw new IOException(
                        "%s is disabled or unmanaged, or its machine is neither online nor offline"
                                .formatted(each.id()));
            }
        }
        return cib;
    }
}
