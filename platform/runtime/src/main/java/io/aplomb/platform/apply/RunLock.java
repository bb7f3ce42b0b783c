package io.aplomb.platform.apply;

import io.aplomb.host.rpc.CallFailedException;
import io.aplomb.host.time.Loop;
import io.aplomb.platform.maintenance.Maintenance;
import io.aplomb.platform.node.MachineClient;
import io.aplomb.platform.plan.LockHolder;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.platform.restore.RestoreState;
import io.aplomb.storage.backup.JobReport;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lock of one command on one or two sites. The command renews its {@link LockHolder} in each
 * site's store. Another command watches that value: it is refused if the value changes, and takes
 * the lock over if it stays the same for a lease, so no two clocks are compared. Only {@link
 * #holder} and {@link #confirm} are thread-safe.
 */
public final class RunLock implements AutoCloseable {
    /** The time for which a holder that has died keeps the lock. It outlasts an election. */
    static final Duration LEASE = Duration.ofSeconds(15);

    /** An interrupted restore may need a lost machine back, and its site may become the standby. */
    private static final Set<String> DURING_A_RESTORE =
            Set.of("restore", "machine replace", "daemon (ending the backups)");

    private static final Duration RENEWAL = Duration.ofSeconds(2);
    private static final Logger LOG = LoggerFactory.getLogger(RunLock.class);

    private final CommandSession session;
    private final LockHolder own;
    private final Thread owner = Thread.currentThread();
    private final Thread atExit = new Thread(this::release);
    private final Queue<Site> sites = new ConcurrentLinkedQueue<>();

    /** The time at which the last successful renewal has begun. */
    private volatile long renewedMs;

    private record Site(List<MachineClient> machines, Loop renewals) {}

    private interface Request<T> {
        T send(MachineClient machine) throws IOException;
    }

    /**
     * Prepares the lock, without taking it. The calling thread is interrupted if it loses the lock.
     */
    public RunLock(CommandSession session, String command) {
        this.session = session;
        this.own =
                new LockHolder(
                        UUID.randomUUID().toString(),
                        command,
                        session.author(),
                        System.currentTimeMillis(),
                        0);
    }

    /**
     * Takes the lock of a site. This blocks for up to a lease if another run has it.
     *
     * @param machines of that site; each request goes to the first that answers
     * @throws CallFailedException with the code {@code REFUSED} if another command is running
     */
    public void take(List<MachineClient> machines) throws IOException, InterruptedException {
        LockHolder first = claim(machines, Optional.empty());
        if (!isOwn(first)) {
            Optional<String> _ =
                    session.poll(
                            LEASE,
                            () ->
                                    send(machines, machine -> machine.read(RunValue.LOCK))
                                            .filter(first::equals)
                                            .map(_ ->
                                                    "aplomb %s, started by %s, has the lock and seems to have died"
                                                            .formatted(
                                                                    first.command(),
                                                                    first.author())));
            LockHolder holder = claim(machines, Optional.of(first));
            if (!isOwn(holder)) {
                throw CallFailedException.refused(
                        holder.description() + "; wait until it has ended");
            }
        }
        // The daemons carry out a maintenance, so its own state is its lock. A machine that waits
        // for its administrator is like any other that is away.
        Optional<Maintenance> maintenance =
                send(machines, machine -> machine.maintenance().state())
                        .filter(state -> state.isActive() && !state.isHeld() && !awaitsThis(state));
        if (maintenance.isPresent()) {
            release(machines);
            throw CallFailedException.refused(
                    "a maintenance is in progress since %s, now on %s; to follow it: aplomb maintain; to end it: aplomb maintain --cancel"
                            .formatted(
                                    JobReport.time(maintenance.get().startMs()),
                                    maintenance.get().machine()));
        }
        if (!DURING_A_RESTORE.contains(own.command())
                && send(machines, machine -> machine.read(RunValue.RESTORE)).isUnfinished()) {
            release(machines);
            throw CallFailedException.refused(RestoreState.UNFINISHED);
        }
        if (sites.isEmpty()) {
            Runtime.getRuntime().addShutdownHook(atExit);
        }
        Loop renewals =
                new Loop("lock", () -> renew(machines), RENEWAL::toMillis)
                        .startingAfter(RENEWAL)
                        .expectingOutages();
        renewedMs = session.nowMs();
        sites.add(new Site(machines, renewals));
        renewals.start();
    }

    /** A machine that returns to service first gets the releases that it has missed. */
    private boolean awaitsThis(Maintenance state) {
        return state.stage() == Maintenance.Stage.RETURNING
                && own.command().equals(CatchUp.command(state.machine()));
    }

    private boolean isOwn(LockHolder run) {
        return run.id().equals(own.id());
    }

    /** Takes the lock if it is free or has an expired holder, and returns its holder. */
    private LockHolder claim(List<MachineClient> machines, Optional<LockHolder> expired)
            throws IOException {
        return update(
                        machines,
                        known ->
                                known.isEmpty() || known.equals(expired) ? Optional.of(own) : known)
                .orElseThrow();
    }

    /** Returns the id of this command while the lock is open, and otherwise the empty string. */
    String holder() {
        return sites.isEmpty() ? "" : own.id();
    }

    /**
     * Renews the lock before a change, so that no other command can take it over for a lease. Does
     * nothing once the lock is closed.
     *
     * @throws IOException if it is lost, or has not been renewed for a lease
     */
    void confirm() throws IOException {
        for (Site site : sites) {
            boolean lost = false;
            try {
                lost = !isRenewed(site.machines());
            } catch (IOException unavailable) {
                if (session.nowMs() - renewedMs >= LEASE.toMillis()) {
                    throw unavailable;
                }
            }
            if (lost) {
                throw CallFailedException.refused(LockHolder.LOST);
            }
        }
    }

    private boolean isRenewed(List<MachineClient> machines) throws IOException {
        long startMs = session.nowMs();
        boolean held =
                update(machines, known -> known.map(run -> isOwn(run) ? run.renewed() : run))
                        .filter(this::isOwn)
                        .isPresent();
        if (held) {
            renewedMs = startMs;
        }
        return held;
    }

    void renew(List<MachineClient> machines) throws IOException {
        if (!isRenewed(machines) && sites.stream().anyMatch(site -> !site.renewals().isStopped())) {
            session.report("Error: " + LockHolder.LOST);
            owner.interrupt();
            sites.forEach(site -> site.renewals().stop());
        }
    }

    private static Optional<LockHolder> update(
            List<MachineClient> machines, UnaryOperator<Optional<LockHolder>> change)
            throws IOException {
        return send(machines, machine -> machine.update(RunValue.LOCK, change));
    }

    private static <T> T send(List<MachineClient> machines, Request<T> request) throws IOException {
        for (MachineClient machine : machines.subList(0, machines.size() - 1)) {
            try {
                return request.send(machine);
            } catch (IOException unavailable) {
                LOG.debug("{}: {}", machine.machine(), unavailable.getMessage());
            }
        }
        return request.send(machines.getLast());
    }

    private void release() {
        sites.forEach(site -> site.renewals().stop());
        sites.forEach(site -> release(site.machines()));
    }

    private void release(List<MachineClient> machines) {
        try {
            Optional<LockHolder> _ = update(machines, known -> known.filter(run -> !isOwn(run)));
        } catch (IOException unavailable) {
            LOG.debug("the lock ends with its lease: {}", unavailable.getMessage());
        }
    }

    /** Releases the lock of each site. */
    @Override
    public void close() {
        release();
        sites.clear();
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException _) {
            // The process is ending.
        }
    }
}
