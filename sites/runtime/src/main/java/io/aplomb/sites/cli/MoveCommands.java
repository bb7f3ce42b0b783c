package io.aplomb.sites.cli;

import io.aplomb.api.platform.SiteStatus;
import io.aplomb.api.platform.SiteStatus.SiteCopy;
import io.aplomb.base.Suggestions;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.sites.model.Item;
import io.aplomb.sites.model.Pairing;
import io.aplomb.sites.model.Progress;
import io.aplomb.sites.model.SiteEvent;
import io.aplomb.sites.model.SiteOption;
import io.aplomb.sites.model.Step;
import io.aplomb.sites.node.Report;
import io.aplomb.sites.node.SiteMember;
import io.aplomb.sites.node.SiteStatuses;
import io.aplomb.sites.node.Sites;
import io.aplomb.sites.ticket.Requests;
import io.aplomb.sites.ticket.Situation;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The subcommands that move the ticket. The sites finish a move without the command. Each command
 * has a fixed destination, so one that is repeated joins the move or does nothing.
 */
final class MoveCommands {

    /** The time for the start of the application, after the switchover's own timeout. */
    private static final Duration START_LIMIT = Duration.ofMinutes(10);

    /**
     * A site that has just been rejoined, or has just changed its role, needs a moment to measure.
     */
    private static final Duration READY_LIMIT = Duration.ofSeconds(30);

    /** The time for a run that is under way, and for one over the whole tree. */
    private static final Duration CATCH_UP_LIMIT = Duration.ofHours(1);

    /** Reports arrive once a second. */
    private static final long ANSWER_LIMIT_MS = 3_000;

    private static final long ANSWER_POLL_MS = 50;

    private MoveCommands() {}

    static int failback(SiteCall it) throws CommandFailure, IOException, InterruptedException {
        Pairing site = it.pairing();
        return move(it, site, site.link().main() ? site.name() : site.peerName());
    }

    static int switchover(SiteCall it) throws CommandFailure, IOException, InterruptedException {
        Pairing site = it.pairing();
        Optional<String> destination = it.arguments().value("--to");
        if (destination.isEmpty()) {
            throw CommandFailure.because(
                    "name the site that is to be active; %s has the ticket now"
                            .formatted(site.ticket().holder()),
                    "  aplomb site switchover --to "
                            + (site.step().holdsTicket() ? site.peerName() : site.name()));
        }
        List<String> names = List.of(site.name(), site.peerName());
        if (!names.contains(destination.get())) {
            throw CommandFailure.because(
                    "there is no site '%s'".formatted(destination.get()),
                    "  " + Suggestions.advice(destination.get(), names));
        }
        return move(it, site, destination.get());
    }

    /** Only the site that is not the destination is ever asked to hand over. */
    private static int move(SiteCall it, Pairing site, String destination)
            throws CommandFailure, IOException, InterruptedException {
        if (site.ticket().holder().equals(destination)) {
            return awaitHolder(it, site);
        }
        requireReady(it, site);
        catchUp(it, site);
        it.progress("switching over to " + destination);
        long attempt =
                site.step().holdsTicket()
                        ? it.sites().handOver(true)
                        : it.sites().member().callPeer(Sites.HAND_OVER, true, Long.class);
        return awaitHandOver(it, site, attempt);
    }

    /** Changes nothing, and waits until the site that has the ticket serves. */
    private static int awaitHolder(SiteCall it, Pairing site)
            throws CommandFailure, IOException, InterruptedException {
        String holder = site.ticket().holder();
        it.progress(holder + " has the ticket already");
        it.await(
                START_LIMIT,
                "the application",
                () -> {
                    if (hasBegun(it, site)) {
                        throw CommandFailure.because(
                                "another move takes the ticket from " + holder,
                                "  wait for its end; see: aplomb site status");
                    }
                    Optional<Step> step =
                            holder(it, it.store().pairing()).map(each -> each.progress().step());
                    if (step.equals(Optional.of(Step.SUSPENDED))
                            || (step.isEmpty()
                                    && it.sites().member().silentMs() >= READY_LIMIT.toMillis())) {
                        throw CommandFailure.because(
                                holder + (step.isEmpty() ? " does not answer" : " is suspended"),
                                "  see: aplomb site status");
                    }
                    return step.equals(Optional.of(Step.ACTIVE));
                });
        return it.finish();
    }

    /** Returns whether the holder of an earlier state is handing over, or has done so. */
    private static boolean hasBegun(SiteCall it, Pairing before)
            throws CommandFailure, IOException {
        Pairing now = it.store().pairing();
        return !now.ticket().holder().equals(before.ticket().holder())
                || holder(it, now)
                        .filter(each -> each.progress().step().isHandingOver())
                        .isPresent();
    }

    /** Whatever is copied now does not prolong the outage. */
    private static void catchUp(SiteCall it, Pairing site)
            throws CommandFailure, IOException, InterruptedException {
        try {
            it.await(
                    CATCH_UP_LIMIT,
                    "the directories to catch up",
                    () ->
                            hasBegun(it, site)
                                    || (site.step().holdsTicket()
                                            ? it.sites()
                                                    .member()
                                                    .callPeer(Sites.CATCH_UP, "", Boolean.class)
                                            : it.sites().catchUp()));
        } catch (CommandFailure late) {
            throw CommandFailure.because(
                    "nothing was changed: the directories have not caught up within %d minutes"
                            .formatted(CATCH_UP_LIMIT.toMinutes()));
        }
    }

    /** Stops nothing unless the other site can be expected to catch up. */
    private static void requireReady(SiteCall it, Pairing site)
            throws CommandFailure, IOException, InterruptedException {
        try {
            it.await(
                    READY_LIMIT,
                    "the copies",
                    () -> hasBegun(it, site) || obstacles(it, site).isEmpty());
        } catch (CommandFailure notReady) {
            List<String> obstacles = obstacles(it, site);
            if (!obstacles.isEmpty()) {
                throw CommandFailure.because(
                        "nothing was changed: " + String.join("; ", obstacles),
                        "  if the active site is lost, run at the other: aplomb site failover");
            }
        }
    }

    private static List<String> obstacles(SiteCall it, Pairing site) throws IOException {
        SiteStatus status = it.sites().status();
        List<String> obstacles = new ArrayList<>();
        Optional<Report> peer = it.sites().member().recentReport();
        if (peer.isEmpty()) {
            return List.of(site.peerName() + " does not answer");
        }
        obstacles.addAll(it.sites().member().differences(site, peer.get()));
        List<Item> items =
                site.step().holdsTicket() ? site.configuration().items() : peer.get().items();
        for (Item item :
                items.stream().filter(each -> each.kind() != Item.Kind.RESOURCE).toList()) {
            Optional<SiteCopy> copy =
                    status.copies().stream()
                            .filter(each -> item.label().equals(each.kind() + " " + each.name()))
                            .findFirst();
            if (copy.isEmpty()
                    ? item.isData()
                    : !copy.get().problem().isEmpty() || copy.get().lagMs() < 0) {
                obstacles.add(
                        item.label()
                                + ": "
                                + copy.map(SiteCopy::problem)
                                        .filter(each -> !each.isEmpty())
                                        .orElse("there is no complete copy"));
            }
        }
        return obstacles;
    }

    private static int awaitHandOver(SiteCall it, Pairing before, long attempt)
            throws CommandFailure, IOException, InterruptedException {
        AtomicBoolean begun = new AtomicBoolean(before.step().holdsTicket());
        Duration limit =
                START_LIMIT.plusMillis(
                        before.configuration().millis(SiteOption.SWITCHOVER_TIMEOUT));
        it.await(
                limit,
                "the switchover",
                () -> {
                    Pairing now = it.store().pairing();
                    Optional<Situation.Peer> holder = holder(it, now);
                    if (holder.isEmpty() || now.ticket().epoch() > before.ticket().epoch()) {
                        return holder.filter(each -> each.progress().step() == Step.ACTIVE)
                                .isPresent();
                    }
                    Progress progress = holder.get().progress();
                    boolean running =
                            progress.attempt() == attempt && progress.step().isHandingOver();
                    if (!running && begun.get()) {
                        throw CommandFailure.because(
                                "the switchover was cancelled" + reason(now),
                                "  %s goes on serving".formatted(now.ticket().holder()));
                    }
                    begun.set(running);
                    return false;
                });
        try {
            it.await(
                    READY_LIMIT,
                    "the copies in the new direction",
                    () -> obstacles(it, it.store().pairing()).isEmpty());
        } catch (CommandFailure late) {
            it.progress("Warning: the move is complete, but the standby site does not follow yet");
        }
        return it.finish();
    }

    /** Returns the state of the site that has the ticket, if that knows of it. */
    private static Optional<Situation.Peer> holder(SiteCall it, Pairing site) throws IOException {
        return site.step().holdsTicket()
                ? Optional.of(Situation.Peer.of(site))
                : it.sites()
                        .member()
                        .recentReport()
                        .map(Report::state)
                        .filter(each -> each.ticket().epoch() == site.ticket().epoch());
    }

    private static String reason(Pairing site) {
        return site.step().holdsTicket()
                ? site.history().reversed().stream()
                        .filter(
                                each ->
                                        each.kind() == SiteEvent.Kind.SWITCHOVER_CANCELLED
                                                || each.kind() == SiteEvent.Kind.SUSPENDED)
                        .findFirst()
                        .map(each -> ": " + each.text())
                        .orElse("")
                : "; see at %s: aplomb site history".formatted(site.peerName());
    }

    static int failover(SiteCall it) throws CommandFailure, IOException, InterruptedException {
        Pairing site = it.pairing();
        Optional<String> off = it.arguments().value("--confirm-off");
        if (off.isPresent() && !off.get().equals(site.peerName())) {
            throw CommandFailure.because(
                    "the other site is named '%s'".formatted(site.peerName()),
                    "  run this at the site that is to take over");
        }
        if (site.step().mayWrite()) {
            return awaitHolder(it, site);
        }
        if (!site.step().holdsTicket()) {
            showLoss(it, site);
        }
        if (!site.step().holdsTicket() && answers(it.sites().member())) {
            requireForce(
                    it,
                    "%s answers; this loses nothing: aplomb site switchover --to %s"
                            .formatted(site.peerName(), site.name()));
            it.progress("taking over from " + site.peerName());
            return awaitHandOver(
                    it, site, it.sites().member().callPeer(Sites.HAND_OVER, false, Long.class));
        }
        if (off.isEmpty() && site.ticket().lease().isPresent() && !site.step().holdsTicket()) {
            claim(it, site);
        } else {
            confirmOff(it, site, off);
            it.progress("taking over from " + site.peerName());
            Pairing _ =
                    it.store()
                            .commit(
                                    known ->
                                            Requests.force(
                                                    known,
                                                    site.ticket().epoch(),
                                                    System.currentTimeMillis()));
        }
        it.await(START_LIMIT, "the application", () -> it.store().pairing().step() == Step.ACTIVE);
        return it.finish();
    }

    /** The last report may be from just before the loss, so this waits a moment for the next. */
    private static boolean answers(SiteMember member) throws InterruptedException {
        long startNs = System.nanoTime();
        while (member.silentMs() < ANSWER_LIMIT_MS) {
            if (member.silentMs() < TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs)) {
                return true;
            }
            Thread.sleep(ANSWER_POLL_MS);
        }
        return false;
    }

    private static void showLoss(SiteCall it, Pairing site) throws CommandFailure, IOException {
        Instant now = Instant.now();
        long silentMs = it.sites().member().silentMs();
        it.progress("%s was last heard %d s ago.".formatted(site.peerName(), silentMs / 1000));
        List<SiteCopy> data =
                it.sites().member().measureNow(site).stream().filter(SiteStatuses::isData).toList();
        for (SiteCopy each : data) {
            it.progress(
                    each.lagMs() < 0
                            ? "The copy of %s %s is of unknown age, or incomplete. %s"
                                    .formatted(each.kind(), each.name(), each.problem())
                                    .strip()
                            : "The copy of %s %s may lack what was written after %s, %s ago."
                                    .formatted(
                                            each.kind(),
                                            each.name(),
                                            now.minusMillis(each.lagMs())
                                                    .truncatedTo(ChronoUnit.MILLIS),
                                            each.lagText()));
        }
        if (data.size() > 1) {
            it.progress(
                    "The copies end at different times, so a row may refer to a file that has not arrived.");
        }
        it.progress("When %s returns, what only it has is set aside.".formatted(site.peerName()));
        if (data.stream().anyMatch(each -> each.lagMs() < 0)
                && !it.arguments().has("--allow-incomplete")) {
            throw CommandFailure.because(
                    "nothing was changed, because a copy may be unusable",
                    "  to take over all the same, add: --allow-incomplete");
        }
    }

    private static void requireForce(SiteCall it, String advice) throws CommandFailure {
        if (!it.arguments().has("--force")) {
            throw CommandFailure.because(
                    "nothing was changed", "  " + advice, "  to accept the loss, add: --force");
        }
    }

    private static void claim(SiteCall it, Pairing site)
            throws CommandFailure, IOException, InterruptedException {
        long waitMs = site.ticket().lease().orElseThrow().takeoverMs();
        requireForce(
                it,
                "the takeover waits %d s for the end of the lease, unless you add: --confirm-off %s"
                        .formatted(waitMs / 1000, site.peerName()));
        Pairing _ = it.store().commit(Requests::claim);
        it.await(
                START_LIMIT.plusMillis(waitMs),
                "the end of the lease",
                () -> {
                    Step step = it.store().pairing().step();
                    if (step == Step.STANDBY) {
                        throw CommandFailure.because(
                                site.peerName()
                                        + " still has its lease, or the arbitrator does not answer; nothing was changed");
                    }
                    return step.holdsTicket();
                });
    }

    private static void confirmOff(SiteCall it, Pairing site, Optional<String> given)
            throws CommandFailure, IOException {
        String peer = site.peerName();
        Optional<String> answer =
                given.isPresent()
                        ? given
                        : it.call()
                                .caller()
                                .ask(
                                        "If %s is running, both sites will accept writes. Type its name to confirm that it is off: "
                                                .formatted(peer),
                                        false);
        if (!answer.map(String::strip).equals(Optional.of(peer))) {
            throw CommandFailure.because(
                    "nothing was changed",
                    "  make sure that %s is off, and then add: --confirm-off %1$s".formatted(peer));
        }
    }
}
