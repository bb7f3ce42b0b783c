package io.aplomb.sites.node;

import io.aplomb.databases.failover.Change;
import io.aplomb.databases.model.SetSummary;
import io.aplomb.host.time.Loop;
import io.aplomb.sites.model.Item;
import io.aplomb.sites.model.Pairing;
import io.aplomb.sites.model.Progress;
import io.aplomb.sites.model.Step;
import io.aplomb.sites.ticket.Situation;
import io.aplomb.storage.mirror.Direction;
import io.aplomb.storage.mirror.MirrorSummary;
import io.aplomb.storage.mirror.node.SiteMirror;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One round in which the databases, the directories and the application are given the roles that
 * the site's step requires. It commits nothing if they have them. Not thread-safe.
 */
final class Reconciler {

    /** The time for which a takeover waits for the position of a server that is online. */
    private static final long POSITION_LIMIT_MS = 10_000;

    /** The time for which a takeover waits for the application of a drill to stop. */
    private static final long DRILL_LIMIT_MS = 20_000;

    private final long stepAgeMs;
    private final Pairing site;
    private final LocalItems items;
    private final Optional<SiteReport> peer;
    private final List<String> problems = new ArrayList<>();
    private final List<String> unserved = new ArrayList<>();

    /**
     * Creates the round.
     *
     * @param peer the other site's report, if it is recent and has the same epoch
     */
    Reconciler(Pairing site, LocalItems items, Optional<SiteReport> peer, long stepAgeMs) {
        this.stepAgeMs = stepAgeMs;
        this.site = site;
        this.items = items;
        this.peer = peer;
    }

    /** Returns the problems. One item's problem does not hold up the others. */
    List<String> run() throws InterruptedException {
        if (site.step() == Step.STARTING && !site.ticket().lossless()) {
            attempt(() -> items.services().platform().prepareTakeover(site.ticket().epoch()));
        }
        if (site.step() == Step.STANDBY
                || site.step() == Step.CLAIMING
                || site.step() == Step.REQUESTING) {
            attempt(() -> items.services().platform().standBy());
        }
        attempt(this::setTickets);
        if (site.step() == Step.FREEZING && site.progress().lossless()) {
            uncopiedTexts()
                    .forEach(each ->
                            problems.add(
                                    "%s has not copied %s"
                                            .formatted(site.peerName(), each.label())));
        }
        for (Map.Entry<String, SiteMirror> each : items.directories().entrySet()) {
            attempt(() ->
                    direct(
                            each.getValue(),
                            peer.map(report -> report.directories().get(each.getKey()))));
        }
        for (Map.Entry<String, SiteDatabase> each : items.databases().entrySet()) {
            attempt(() -> direct(each.getKey(), each.getValue()));
        }
        if (site.step() == Step.STARTING) {
            unserved.addAll(items.services().platform().unserved(items.application().missing()));
            problems.addAll(unserved);
        }
        return problems;
    }

    private void attempt(Loop.Task task) throws InterruptedException {
        try {
            // This node may have been slow, and another may have advanced the site meanwhile.
            if (new SiteStore(items.node()).pairing().progress().equals(site.progress())) {
                task.run();
            }
        } catch (IOException failed) {
            problems.add(String.valueOf(failed.getMessage()));
        }
    }

    private void setTickets() throws IOException, InterruptedException {
        if (site.step() == Step.STARTING) {
            items.services().platform().prepareStart(site);
        }
        items.setTicket(Application.TICKET, site.step().runsApplication());
        if (site.step().holdsTicket() || site.step() == Step.DRAINED) {
            items.setTicket(Application.DRILL_TICKET, false);
        }
    }

    /**
     * Returns the files and the secrets of both sites whose current text the other does not have.
     */
    private List<Item> uncopiedTexts() {
        return peer.stream()
                .flatMap(report ->
                        items.texts().stream()
                                .filter(report.items()::contains)
                                .filter(each ->
                                        !items.stamp(items.inUse(each))
                                                .equals(report.copiedStamps().get(each.label()))))
                .toList();
    }

    /**
     * Returns whether the site must wait for a drill to end. The application of a drill may have
     * the port of the real one.
     */
    private boolean awaitsDrill() {
        return stepAgeMs < DRILL_LIMIT_MS && items.application().ofDrill().isRunning();
    }

    private void direct(String name, SiteDatabase database)
            throws IOException, InterruptedException {
        Optional<SetSummary> remote = peer.map(report -> report.databases().get(name));
        if (remote.isPresent()) {
            database.commit(new Change.SetRemoteServers(remote.get().servers()));
        }
        switch (site.step()) {
            case ACTIVATING, STARTING, ACTIVE, STOPPING ->
                    database.activate(
                            Optional.ofNullable(site.progress().floors().get(name)),
                            stepAgeMs < POSITION_LIMIT_MS);
            case FREEZING, SUSPENDED ->
                    database.commit(new Change.Suspend(site.progress().lossless()));
            case STANDBY, DRAINED, CLAIMING, REQUESTING -> database.follow(remote);
        }
    }

    private void direct(SiteMirror mirror, Optional<MirrorSummary> remote)
            throws IOException, InterruptedException {
        if (remote.isPresent()) {
            mirror.seeRemote(remote.get().end(), peer.orElseThrow().online());
        } else {
            mirror.seeNoRemote();
        }
        Progress progress = site.progress();
        Direction direction =
                switch (site.step()) {
                    case ACTIVATING, STARTING, ACTIVE, STOPPING ->
                            new Direction.Source(progress.lossless());
                    case FREEZING, SUSPENDED -> new Direction.Frozen(progress.attempt());
                    case DRAINED -> new Direction.Draining(progress.attempt());
                    case STANDBY, CLAIMING, REQUESTING ->
                            remote.map(MirrorSummary::frozenAttempt)
                                    .filter(attempt -> frozenAttempt().equals(Optional.of(attempt)))
                                    .<Direction>map(Direction.Draining::new)
                                    .orElse(new Direction.Target(progress.lossless()));
                };
        mirror.direct(site.ticket().epoch(), direction);
    }

    /** Returns the attempt in which the other site is ending its writes for a switchover. */
    private Optional<Long> frozenAttempt() {
        return peer.map(report -> report.state().progress())
                .filter(theirs -> theirs.step() == Step.FREEZING && theirs.lossless())
                .map(Progress::attempt);
    }

    /** Returns whether the items have done the work of the step, apart from the entry point. */
    boolean isDone() throws IOException {
        return switch (site.step()) {
            case ACTIVATING ->
                    items.databases().values().stream().allMatch(SiteDatabase::isServing)
                            && areWritable()
                            && !awaitsDrill();
            case STARTING -> items.application().isGranted() && unserved.isEmpty();
            case STOPPING -> items.application().isStopped();
            case FREEZING ->
                    items.databases().values().stream().allMatch(SiteDatabase::hasStopped)
                            && (!site.progress().lossless()
                                    || (uncopiedTexts().isEmpty()
                                            && items.directorySummaries().values().stream()
                                                    .allMatch(each -> each.frozenAttempt() != 0)));
            case ACTIVE, SUSPENDED, STANDBY, DRAINED, CLAIMING, REQUESTING -> false;
        };
    }

    private boolean areWritable() throws IOException {
        for (SiteMirror each : items.directories().values()) {
            if (!each.isWritable()) {
                return false;
            }
        }
        return true;
    }

    /** See {@link Situation#drained}. */
    Optional<Map<String, Long>> drained() {
        if (frozenAttempt().isEmpty()
                || site.step() != Step.STANDBY
                || !items.services().platform().hasCopied(frozenAttempt().get())
                || !SiteStatuses.missingItems(
                                site.configuration().items(), peer.orElseThrow().items())
                        .isEmpty()) {
            return Optional.empty();
        }
        Map<String, MirrorSummary> directories = items.directorySummaries();
        for (String name : peer.orElseThrow().directories().keySet()) {
            if (!directories.containsKey(name)
                    || directories.get(name).drainedAttempt() != frozenAttempt().orElseThrow()) {
                return Optional.empty();
            }
        }
        Map<String, Long> floors = new HashMap<>();
        for (Map.Entry<String, SetSummary> each : peer.orElseThrow().databases().entrySet()) {
            SiteDatabase copy = items.databases().get(each.getKey());
            if (copy == null || !copy.hasEverything(each.getValue())) {
                return Optional.empty();
            }
            floors.put(each.getKey(), each.getValue().end().orElseThrow().sequence());
        }
        return Optional.of(floors);
    }
}
