package io.aplomb.sites.node;

import io.aplomb.base.Clock;
import io.aplomb.host.rpc.Call;
import io.aplomb.sites.model.Arbitration;
import io.aplomb.sites.model.Item;
import io.aplomb.sites.model.Lease;
import io.aplomb.sites.model.Link;
import io.aplomb.sites.model.Machine;
import io.aplomb.sites.model.Pairing;
import io.aplomb.sites.model.SiteOption;
import io.aplomb.sites.model.Step;
import io.aplomb.sites.model.Ticket;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Two sites and their arbitrator in one thread, on a virtual clock. Each node runs the real {@link
 * Sites} and the tasks of its {@link SiteMember}. Clients write to every database server and every
 * directory that lets them, and each write is checked.
 *
 * <p>A task that is delayed in a commit or a request waits on the stack while the others go on.
 */
final class SimulatedPair implements Clock {
    static final long TICK_MS = 250;
    static final long MAX_COMMIT_MS = 1_000;

    /** The longest absence of a daemon. The lease's margin covers it, and the first renewal. */
    static final long MAX_ABSENCE_MS = 8_000;

    static final Lease LEASE = new Lease(10, 22);

    /** The link between the sites. That of a site to the arbitrator has the site's name. */
    static final String WAN = "wan";

    private static final long MAX_REQUEST_MS = 5_000;
    private static final long WAIT_LIMIT_MS = 180_000;
    private static final String IDENTITY = "00000000-0000-0000-0000-000000000000";
    private static final Machine ARBITRATOR = new Machine("arbitrator", "arbitrator", "arbitrator");

    /** A mistake of a fake, which shows that the checks find its consequence. */
    enum PlantedFault {
        NONE,
        SERVER_SURVIVES_THE_KILL,
        REPLICA_OVERSTATES_ITS_POSITION,
        LAST_RUN_COPIES_NOTHING
    }

    final PlantedFault planted;
    final Random random;
    final SimulatedSite main;
    final SimulatedSite recovery;
    final Set<String> cuts = new HashSet<>();

    /** Whether commits and requests are sometimes delayed, and their replies lost. */
    boolean unreliable;

    /** The time until which no database log crosses between the sites. */
    long logPausedUntilMs;

    private final List<SimulatedMachine> machines = new ArrayList<>();
    final Sites arbitrator;

    /** The writes since the last takeover that was allowed to lose some. */
    private final BitSet owedRows = new BitSet();

    private final BitSet owedFiles = new BitSet();
    private long writingEpoch;
    private int writes;
    private long nowMs = TICK_MS;

    /** Whether a task may be delayed now: it is not a fake's, and no other is waiting. */
    private boolean mayDelay;

    private boolean delaying;

    /**
     * Links a main site of three nodes to one of two, and waits until the main one serves.
     *
     * @param directory an empty directory for the state of the machines
     */
    SimulatedPair(Path directory, long seed, boolean arbitrated, PlantedFault planted)
            throws IOException, InterruptedException {
        this.planted = planted;
        this.random = new Random(seed);
        this.main = new SimulatedSite(this, "a", 3, directory);
        this.recovery = new SimulatedSite(this, "b", 2, directory);
        machines.addAll(main.machines);
        machines.addAll(recovery.machines);
        for (SimulatedMachine each : machines) {
            each.startDaemonIfDue();
        }
        this.arbitrator =
                new Sites(directory.resolve(ARBITRATOR.name()), main.machines.getFirst().daemon());
        link(main, arbitrated);
        link(recovery, arbitrated);
        arbitrator.handle("", true, Call.of(Arbitrator.ENROL, Arbitrator.Pair.of(main.pairing())));
        runUntil(() -> isAtRest() && main.pairing().ticket().lease().isPresent() == arbitrated);
    }

    private void link(SimulatedSite site, boolean arbitrated)
            throws IOException, InterruptedException {
        site.updateSessions();
        SimulatedDaemon first = site.machines.getFirst().daemon();
        site.database.create(first, site == main);
        site.mirror.create(first, site == main);
        Pairing linked =
                Pairing.create(
                        new Link(
                                IDENTITY,
                                site == main,
                                site.description(),
                                other(site).description()),
                        wallMs());
        new SiteStore(first)
                .create(
                        linked.with(
                                linked.configuration()
                                        .with(new Item(Item.Kind.DATABASE, FakeDatabase.NAME))
                                        .with(new Item(Item.Kind.DIRECTORY, FakeMirror.NAME))
                                        .withOptions(
                                                Map.of(SiteOption.SWITCHOVER_TIMEOUT.label(), "20"))
                                        .withArbitration(
                                                Optional.of(
                                                                new Arbitration(
                                                                        ARBITRATOR, LEASE, true))
                                                        .filter(_ -> arbitrated))));
    }

    @Override
    public long monotonicNs() {
        return nowMs * 1_000_000;
    }

    @Override
    public long wallMs() {
        return nowMs;
    }

    long nowMs() {
        return nowMs;
    }

    SimulatedSite other(SimulatedSite site) {
        return site == main ? recovery : main;
    }

    SimulatedMachine machine(String name) {
        return machines.stream().filter(each -> each.name.equals(name)).findFirst().orElseThrow();
    }

    /** Returns whether a site's database accepts writes. */
    static boolean isWriting(SimulatedSite site) {
        return site.machines.stream().anyMatch(each -> each.primary);
    }

    /** Returns whether one site serves, and the other follows it. */
    boolean isAtRest() {
        return serves(main) || serves(recovery);
    }

    /** Returns whether a site serves, and the other receives its recent writes. */
    boolean serves(SimulatedSite site) {
        SimulatedSite standby = other(site);
        return site.step() == Step.ACTIVE
                && isWriting(site)
                && standby.step() == Step.STANDBY
                && standby.pairing().ticket().equals(site.pairing().ticket())
                && standby.rows.intersects(owedRows)
                && standby.files.intersects(owedFiles)
                && standby.rows.length() > writes - 8
                && standby.files.length() > writes - 16;
    }

    void runFor(long durationMs) {
        for (long endMs = nowMs + durationMs; nowMs < endMs; ) {
            tick();
        }
    }

    void runUntil(BooleanSupplier condition) {
        for (long endMs = nowMs + WAIT_LIMIT_MS; !condition.getAsBoolean(); tick()) {
            require(nowMs < endMs, "the sites do not reach the expected state");
        }
    }

    private void tick() {
        nowMs += TICK_MS;
        try {
            for (SimulatedSite site : List.of(main, recovery)) {
                for (SimulatedMachine each : site.machines) {
                    each.startDaemonIfDue();
                }
                site.updateSessions();
                for (SimulatedMachine each : site.machines) {
                    work(each);
                }
            }
        } catch (IOException | InterruptedException unexpected) {
            throw new AssertionError(unexpected);
        }
        writes++;
        machines.forEach(this::write);
    }

    private void work(SimulatedMachine machine) throws IOException, InterruptedException {
        if (machine.hasDaemon()) {
            mayDelay = !delaying;
            machine.daemon().runTasks();
            mayDelay = false;
        }
        if (machine.hasDaemon() && machine.hasSession && machine.site.isLeased()) {
            try {
                machine.site.database.step(machine);
                machine.site.mirror.step(machine);
            } catch (IOException outage) {
                requireNoDefect(outage);
            }
        }
    }

    /** The watchdog stops the application, but is not relied on to stop the database. */
    private void write(SimulatedMachine machine) {
        SimulatedSite site = machine.site;
        if (machine.primary) {
            write(site, site.rows, owedRows, "database");
        }
        if (machine.directoryWritable
                && machine.hasDaemon()
                && site.isLeased()
                && new Application(site.state(), List.of()).isGranted()) {
            write(site, site.files, owedFiles, "directory");
        }
    }

    private void write(SimulatedSite site, BitSet data, BitSet owed, String item) {
        Pairing known = site.pairing();
        Ticket ticket = known.ticket();
        if (!known.step().holdsTicket() || ticket.epoch() < writingEpoch) {
            // A site that has just lost the ticket is safe until the other begins to write.
            require(
                    !isWriting(other(site)) && ticket.epoch() > writingEpoch,
                    "both sites write to the " + item);
            return;
        }
        if (ticket.epoch() > writingEpoch && !ticket.lossless()) {
            owedRows.clear();
            owedFiles.clear();
        }
        writingEpoch = ticket.epoch();
        BitSet lost = (BitSet) owed.clone();
        lost.andNot(data);
        require(lost.isEmpty(), "the " + item + " has lost writes");
        data.set(writes);
        owed.set(writes);
    }

    /** Returns whether data crosses between the sites in this tick. */
    boolean replicates() {
        return !cuts.contains(WAN) && random.nextInt(4) == 0;
    }

    boolean losesReply() {
        return unreliable && random.nextInt(30) == 0;
    }

    /** Sometimes lets time pass while the calling task waits. */
    void maybeDelay(long maxMs) {
        if (unreliable && mayDelay && random.nextInt(30) == 0) {
            mayDelay = false;
            delaying = true;
            runFor(random.nextLong(maxMs));
            delaying = false;
        }
    }

    /** Delivers a request to the other site or to the arbitrator. */
    String sendForeign(SimulatedMachine sender, String target, Call call) throws IOException {
        boolean arbitrates = target.equals(ARBITRATOR.name());
        maybeDelay(MAX_REQUEST_MS);
        if (cuts.contains(arbitrates ? sender.site.name : WAN)) {
            throw new IOException("no route");
        }
        String response =
                (arbitrates ? arbitrator : machine(target).daemon().sites)
                        .handle(sender.fingerprint, false, call);
        maybeDelay(MAX_REQUEST_MS);
        if (losesReply()) {
            throw new IOException("no answer");
        }
        return response;
    }

    /** Fails if an outage is in fact an exception of a handler, or a request that none knows. */
    void requireNoDefect(IOException outage) {
        String text = String.valueOf(outage.getMessage());
        if (text.contains("internal error") || text.contains("unknown request")) {
            throw new AssertionError(text, outage);
        }
    }

    private void require(boolean condition, String violation) {
        if (!condition) {
            throw new AssertionError(
                    "at %d ms: %s%n%s%n%s"
                            .formatted(nowMs, violation, describe(main), describe(recovery)));
        }
    }

    private static String describe(SimulatedSite site) {
        return "%s%n  database: %s%n  mirror: %s"
                .formatted(site.pairing(), site.database.set(), site.mirror.mirror());
    }
}
