package io.aplomb.platform.alarm;

import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.api.platform.ProxyStatus.BackendStatus;
import io.aplomb.api.platform.ServiceOverview;
import io.aplomb.api.platform.ServiceOverview.FaultKind;
import io.aplomb.api.platform.ServiceOverview.MeasuredFault;
import io.aplomb.api.platform.ServiceOverview.ServedApplication;
import io.aplomb.api.verdict.PlatformProblem;
import io.aplomb.api.verdict.PlatformProblem.Impact;
import io.aplomb.api.verdict.PlatformVerdict;
import io.aplomb.api.verdict.PlatformVerdict.ServiceState;
import io.aplomb.api.verdict.ProblemKind;
import io.aplomb.platform.model.Database;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The leader's decision to raise and to end alarms. It counts rounds, so that a pause of the leader
 * confirms nothing. A new leader starts with a new instance, and with the replicated {@link
 * Alarms}. Not thread-safe.
 *
 * <p>Each condition is counted separately. An outage can also pass from one cause to the next, and
 * outlast several leaders. A replicated count therefore includes every round with any sign of an
 * outage, and raises the alarm of the cause that is present when it is complete.
 */
public final class AlarmPolicy {
    /** The time between two rounds. */
    public static final long ROUND_MS = 5_000;

    /** The consecutive measurements that make a fault. */
    static final int FAULT_ROUNDS = 3;

    /** These rounds span 15 s, which is longer than a failover. */
    private static final int RAISE_ROUNDS = 4;

    /** An outage that follows the loss of the majority has begun long before its first round. */
    private static final int RECOVERY_RAISE_ROUNDS = 2;

    private static final int END_ROUNDS = 3;

    /** The least time from the beginning of an outage to its alarm. */
    public static final long RAISE_DELAY_MS = (RAISE_ROUNDS - 1) * ROUND_MS;

    /** The least time from the end of an outage to that of its alarm. */
    public static final long END_DELAY_MS = (END_ROUNDS - 1) * ROUND_MS;

    /**
     * These rounds span a minute, in which an instance can start, or fail again after its return.
     */
    private static final int INSTANCE_ROUNDS = 13;

    /** The cluster remembers a failure for 15 s, which is sure to include this many rounds. */
    private static final int FAILURE_ROUNDS = 2;

    /** The outages of the entry, except an invalid certificate, which causes no other failure. */
    private static final Set<ProblemKind> NOT_SERVING =
            Set.of(
                    ProblemKind.NO_BALANCER,
                    ProblemKind.ENTRY_FAILS,
                    ProblemKind.BALANCER_SILENT,
                    ProblemKind.FRONTEND_FULL,
                    ProblemKind.ADDRESS_MISSING,
                    ProblemKind.ADDRESS_DUPLICATED,
                    ProblemKind.SITE_STARTING);

    /** Enough for a long drill, and small enough for one entry of the log. */
    private static final int MAX_ENDED = 100;

    private final Map<String, RequestWatch> requests = new HashMap<>();
    private final Map<String, PageWatch> pages = new HashMap<>();
    private final Map<Condition, Integer> presentRounds = new HashMap<>();
    private final Map<Condition, Integer> absentRounds = new HashMap<>();
    private final PlannedFailures planned = new PlannedFailures();
    private int databaseRounds;
    private boolean entryFails;
    private long completedRounds;
    private Join join = Join.NONE;

    /** The node that has joined shortly before or during a leader's first rounds. */
    public enum Join {
        NONE,
        /** It may have restored the majority, so an outage needs fewer rounds. */
        OTHER_NODE,
        /**
         * The cluster has just regained its majority. A database or an application that is down in
         * the first round has been down for long, and needs no confirmation.
         */
        LEADER
    }

    private record Condition(Alarm.Kind kind, String subject) {
        static Condition of(Alarm alarm) {
            return new Condition(alarm.kind(), alarm.subject());
        }

        int raiseRounds() {
            return switch (kind) {
                case INSTANCE_UNHEALTHY, WORKER_DOWN -> INSTANCE_ROUNDS;
                case INSTANCE_FAILED -> FAILURE_ROUNDS;
                // These have been measured for a while.
                case JOB_FAILING, PAGE_FAILING, PAGES_SLOW -> 1;
                default -> RAISE_ROUNDS;
            };
        }

        /**
         * Returns whether one alarm reports both. A process that keeps failing passes through
         * several conditions.
         */
        boolean isSameEvent(Condition other) {
            return subject.equals(other.subject)
                    && (kind == other.kind || (kind.isOfProcess() && other.kind.isOfProcess()));
        }
    }

    /** The result of a round: the state to commit, and the verdict on which it rests. */
    public record Decision(Alarms alarms, PlatformVerdict verdict) {
        /** Returns whether this site serves. One good round during an outage is not enough. */
        public boolean serves() {
            return verdict.state() == ServiceState.SERVING && !reportsOutage(alarms.alarms());
        }
    }

    /** Records that a node has just joined. */
    public void joined(Join node) {
        if (node.compareTo(join) > 0) {
            join = node;
        }
    }

    /**
     * Records that a command has the platform's lock in the next round. The failures of processes
     * that begin while it changes their application raise no alarm, unless they last. What clients
     * notice still does.
     *
     * @param changes tests whether the change of a resource is unfinished
     */
    public void commandRuns(String command, Predicate<String> changes) {
        planned.commandRuns(command, changes);
    }

    /**
     * Evaluates one round.
     *
     * @param snapshot a snapshot whose cluster has a {@link ServiceOverview}
     * @param database the fault that this round's check of the primary has found
     */
    public Decision next(
            Alarms known, PlatformSnapshot snapshot, Optional<MeasuredFault> database) {
        ClusterOverview cluster = Objects.requireNonNull(snapshot.cluster());
        ServiceOverview service = Objects.requireNonNull(cluster.service());
        boolean overdue = known.outageRounds() + 1 >= neededOutageRounds(service);
        List<MeasuredFault> faults = requestFaults(known, snapshot, service, overdue);
        confirm(known, database, overdue).ifPresent(faults::add);
        PlatformVerdict verdict =
                PlatformVerdict.of(
                        new PlatformSnapshot(
                                snapshot.atMs(),
                                snapshot.name(),
                                snapshot.self(),
                                cluster.withService(service.withFaults(faults)),
                                snapshot.machines()));

        Map<Condition, PlatformProblem> present = conditions(verdict.problems(), service);
        removePlanned(present.keySet(), service);
        entryFails = verdict.allProblems().stream().anyMatch(AlarmPolicy::stopsTheEntry);
        // A round without the condition cancels only one, so a crash loop is alerted too.
        presentRounds.replaceAll(
                (condition, rounds) -> present.containsKey(condition) ? rounds : rounds - 1);
        presentRounds.values().removeIf(rounds -> rounds == 0);
        present.forEach(this::count);
        Optional<Condition> cause =
                present.keySet().stream()
                        .filter(condition -> condition.kind().isOutage())
                        .findFirst();
        if (overdue) {
            cause.ifPresent(condition -> presentRounds.put(condition, RAISE_ROUNDS));
        }
        List<Alarm> alarms =
                end(
                        known.alarms(),
                        conditions(verdict.allProblems(), service).keySet(),
                        snapshot.atMs());
        raise(alarms, present, service, snapshot.atMs());
        boolean suspect =
                cause.isPresent()
                        || database.isPresent()
                        || requests.values().stream().anyMatch(RequestWatch::isSuspect);
        int outageRounds = reportsOutage(alarms) ? 0 : outageRounds(known, suspect);
        completedRounds++;
        return new Decision(new Alarms(alarms, faults, outageRounds), verdict);
    }

    private void removePlanned(Set<Condition> present, ServiceOverview service) {
        Map<String, ServedApplication> failing = new HashMap<>();
        for (Condition condition : present) {
            if (condition.kind().isOfProcess()) {
                owner(service, condition.subject())
                        .ifPresent(application -> failing.put(condition.subject(), application));
            }
        }
        Set<String> excused = planned.next(failing);
        present.removeIf(each -> each.kind().isOfProcess() && excused.contains(each.subject()));
    }

    private static boolean stopsTheEntry(PlatformProblem problem) {
        return problem.impact() == Impact.OUTAGE && NOT_SERVING.contains(problem.kind());
    }

    private int neededOutageRounds(ServiceOverview service) {
        return join != Join.NONE
                        && completedRounds < RAISE_ROUNDS
                        && service.maintainedMachine().isEmpty()
                ? RECOVERY_RAISE_ROUNDS
                : RAISE_ROUNDS;
    }

    /** A leader's first round cannot judge the requests, so it does not lower the count. */
    private int outageRounds(Alarms known, boolean suspect) {
        if (suspect) {
            return Math.min(known.outageRounds() + 1, RAISE_ROUNDS);
        }
        return completedRounds == 0 ? known.outageRounds() : Math.max(0, known.outageRounds() - 1);
    }

    private static boolean reportsOutage(List<Alarm> alarms) {
        return alarms.stream().anyMatch(alarm -> alarm.isOpen() && alarm.kind().isOutage());
    }

    private List<MeasuredFault> requestFaults(
            Alarms known, PlatformSnapshot snapshot, ServiceOverview service, boolean overdue) {
        // A maintenance page has status 503.
        List<ServedApplication> watched =
                service.applications().stream()
                        .filter(application -> application.released() && !application.maintenance())
                        .toList();
        requests.keySet().retainAll(watched.stream().map(ServedApplication::name).toList());
        pages.keySet().retainAll(requests.keySet());
        List<MeasuredFault> faults = new ArrayList<>();
        for (ServedApplication application : watched) {
            MeasuredFault fault = new MeasuredFault(FaultKind.REQUESTS, application.name(), "");
            RequestWatch watch =
                    requests.computeIfAbsent(application.name(), _ -> new RequestWatch());
            Map<String, BackendStatus> backends = RequestWatch.backends(snapshot, application);
            if (watch.update(backends, known.faults().contains(fault))
                    || (overdue && watch.isSuspect())) {
                faults.add(fault);
            }
            faults.addAll(
                    pages.computeIfAbsent(application.name(), PageWatch::new)
                            .update(
                                    backends,
                                    known,
                                    isDisturbed(application, open(known.alarms()), service)));
        }
        return faults;
    }

    private Optional<MeasuredFault> confirm(
            Alarms known, Optional<MeasuredFault> measured, boolean overdue) {
        databaseRounds = measured.isPresent() ? databaseRounds + 1 : 0;
        boolean continues =
                known.databaseFault().isPresent()
                        || isOpen(
                                known.alarms(),
                                new Condition(Alarm.Kind.DATABASE_DOWN, Database.SET));
        return continues || overdue || databaseRounds >= FAULT_ROUNDS ? measured : Optional.empty();
    }

    /** A measured fault has already lasted for some rounds when it appears in the verdict. */
    private void count(Condition condition, PlatformProblem problem) {
        if (join == Join.LEADER
                && completedRounds == 0
                && Set.of(ProblemKind.DATABASE_DOWN, ProblemKind.APPLICATION_DOWN)
                        .contains(problem.kind())) {
            presentRounds.put(condition, RAISE_ROUNDS);
        }
        boolean measured =
                Set.of(
                                ProblemKind.REQUESTS_FAIL,
                                ProblemKind.DATABASE_CONNECTIONS,
                                ProblemKind.DATABASE_WRITES)
                        .contains(problem.kind());
        presentRounds.put(
                condition,
                Math.clamp(
                        presentRounds.getOrDefault(condition, 0) + 1L,
                        measured ? FAULT_ROUNDS : 0,
                        condition.raiseRounds()));
    }

    /** Nothing is expected to work before its first deployment has been completed. */
    private static Map<Condition, PlatformProblem> conditions(
            List<PlatformProblem> problems, ServiceOverview service) {
        Map<Condition, PlatformProblem> found =
                new TreeMap<>(
                        Comparator.comparing(Condition::kind).thenComparing(Condition::subject));
        if (service.applications().stream().noneMatch(ServedApplication::released)) {
            return found;
        }
        for (PlatformProblem problem : problems) {
            if (!owner(service, problem.subject()).map(ServedApplication::released).orElse(true)) {
                continue;
            }
            crash(problem, service)
                    .ifPresent(it ->
                            found.putIfAbsent(
                                    new Condition(Alarm.Kind.INSTANCE_FAILED, it.subject()), it));
            Alarm.Kind kind = alarmFor(problem.kind());
            if (kind != null && kind.isOutage() == (problem.impact() == Impact.OUTAGE)) {
                String subject = kind == Alarm.Kind.ENTRY_DOWN ? "entry" : problem.subject();
                found.putIfAbsent(new Condition(kind, subject), problem);
            }
        }
        return found;
    }

    /** Returns the failure of a worker, or that which a problem of an instance includes. */
    private static Optional<PlatformProblem> crash(
            PlatformProblem problem, ServiceOverview service) {
        if (problem.kind() == ProblemKind.WORKER_FAILED) {
            return Optional.of(problem);
        }
        boolean ofInstance =
                service.applications().stream()
                        .flatMap(application -> application.instances().stream())
                        .anyMatch(instance -> instance.resource().equals(problem.subject()));
        return Stream.concat(Stream.of(problem), problem.related().stream())
                .filter(each -> ofInstance && each.subject().equals(problem.subject()))
                .filter(each ->
                        each.kind() == ProblemKind.RESOURCE_FAILED
                                || each.kind() == ProblemKind.RESOURCE_DOWN)
                .findFirst();
    }

    /** Returns the alarm of a kind of problem, or null. The switch must not get a default. */
    private static Alarm.@Nullable Kind alarmFor(ProblemKind kind) {
        return switch (kind) {
            case ENTRY_IMPAIRED -> Alarm.Kind.ENTRY_IMPAIRED;
            case NO_BALANCER,
                    ENTRY_FAILS,
                    BALANCER_SILENT,
                    FRONTEND_FULL,
                    ADDRESS_MISSING,
                    ADDRESS_DUPLICATED,
                    SITE_STARTING,
                    CERTIFICATE_EXPIRED ->
                    Alarm.Kind.ENTRY_DOWN;
            case DATABASE_DOWN, DATABASE_CONNECTIONS, DATABASE_WRITES -> Alarm.Kind.DATABASE_DOWN;
            case VOLUME -> Alarm.Kind.FILES_DOWN;
            case APPLICATION_DOWN, REQUESTS_FAIL, BACKEND_DOWN -> Alarm.Kind.APPLICATION_DOWN;
            case INSTANCE_REMOVED -> Alarm.Kind.INSTANCE_REMOVED;
            case INSTANCE_UNHEALTHY -> Alarm.Kind.INSTANCE_UNHEALTHY;
            case WORKER_DOWN, WORKER_FAILED -> Alarm.Kind.WORKER_DOWN;
            case JOB_FAILING -> Alarm.Kind.JOB_FAILING;
            case PAGE_FAILS -> Alarm.Kind.PAGE_FAILING;
            case PAGES_SLOW -> Alarm.Kind.PAGES_SLOW;
            // The cluster, or the capability that has the problem, sends its own alert; but see
            // crash().
            case NO_QUORUM,
                    NODE_UNCLEAN,
                    NODE_OFFLINE,
                    MACHINE_OFFLINE,
                    NODE_EXCLUDED,
                    INSTANCE_STOPPED,
                    DATABASE_ALONE,
                    DATABASE_MEMBER,
                    VOLUME_FULL,
                    MIRROR,
                    BACKUP,
                    SITE,
                    RESOURCE_DOWN,
                    RESOURCE_FAILED,
                    PROBE_DOWN,
                    PROBE_DEGRADED ->
                    null;
            // These become one of the Warnings, most of them after an hour.
            case CERTIFICATE_EXPIRES,
                    CERTIFICATE_PENDING,
                    CERTIFICATE_MISSING,
                    CERTIFICATE_NOT_RENEWED,
                    CLUSTER,
                    NODE_JOINING,
                    MACHINE_SILENT,
                    LINK_DOWN,
                    PROCESS_DEAD,
                    ADDRESS_FAULT,
                    INSTANCE_UNCHECKED,
                    SERVER_DOWN,
                    SERVERS_DOWN,
                    DATABASE_MEMBER_STATE,
                    VOLUME_STATE ->
                    null;
            // An administrator has asked for these.
            case NODE_STANDBY,
                    NODE_MAINTENANCE,
                    PLANNED_MAINTENANCE,
                    FRONTEND_STOPPED,
                    APPLICATION_MAINTENANCE,
                    FORMER_SECRETS,
                    INSTANCE_DRAINED,
                    SERVERS_DRAINED,
                    DATABASE_PAUSED,
                    RESOURCE_DISABLED,
                    RESOURCE_UNMANAGED,
                    PROBE_ACKNOWLEDGED ->
                    null;
            // Clients are still served, or have never been; another kind follows a loss of service.
            case DAEMON, BALANCER_FULL, BALANCER_BUG, SERVERS_FAILING, NO_APPLICATION -> null;
        };
    }

    private List<Alarm> end(List<Alarm> known, Set<Condition> present, long nowMs) {
        absentRounds.keySet().removeIf(open -> present.stream().anyMatch(open::isSameEvent));
        List<Alarm> alarms = new ArrayList<>();
        long excess = known.stream().filter(alarm -> !alarm.isOpen()).count() - MAX_ENDED;
        for (Alarm alarm : known) {
            Condition condition = Condition.of(alarm);
            int needed = alarm.kind().isOutage() ? END_ROUNDS : INSTANCE_ROUNDS;
            if (!alarm.isOpen() && excess > 0) {
                excess--;
            } else if (alarm.isOpen()
                    && present.stream().noneMatch(condition::isSameEvent)
                    && absentRounds.merge(condition, 1, Integer::sum) >= needed) {
                absentRounds.remove(condition);
                alarms.add(alarm.endedAt(nowMs));
            } else {
                alarms.add(alarm);
            }
        }
        return alarms;
    }

    /** An application that fails while its database is down is reported by the database's alarm. */
    private void raise(
            List<Alarm> alarms,
            Map<Condition, PlatformProblem> present,
            ServiceOverview service,
            long nowMs) {
        Condition database = new Condition(Alarm.Kind.DATABASE_DOWN, Database.SET);
        for (Condition due : present.keySet()) {
            if (presentRounds.getOrDefault(due, 0) < due.raiseRounds()
                    || isOpen(alarms, due)
                    || followsAnOutage(
                            due, Stream.concat(open(alarms), present.keySet().stream()), service)) {
                continue;
            }
            boolean explained =
                    due.kind().compareTo(Alarm.Kind.APPLICATION_DOWN) >= 0
                            && owner(service, due.subject())
                                    .filter(application -> !application.database().isEmpty())
                                    .isPresent()
                            && (present.containsKey(database) || isOpen(alarms, database));
            Condition cause = explained ? database : due;
            if (!isOpen(alarms, cause)) {
                PlatformProblem problem = Objects.requireNonNull(present.get(cause));
                // The cluster restarts a process by itself, and its log has the reason.
                String text =
                        cause.kind() == Alarm.Kind.INSTANCE_FAILED
                                ? problem.text()
                                        + "; run: aplomb app logs "
                                        + owner(service, cause.subject()).orElseThrow().name()
                                : problem.withCommand();
                alarms.add(new Alarm(cause.kind(), cause.subject(), text, nowMs, 0));
            }
        }
    }

    private boolean followsAnOutage(
            Condition due, Stream<Condition> others, ServiceOverview service) {
        return due.kind().followsOutages()
                && owner(service, due.subject())
                        .filter(application -> isDisturbed(application, others, service))
                        .isPresent();
    }

    /**
     * Returns whether an application, its database, the shared files or the entry have an outage.
     */
    private boolean isDisturbed(
            ServedApplication application, Stream<Condition> conditions, ServiceOverview service) {
        return entryFails
                || conditions.anyMatch(each ->
                        switch (each.kind()) {
                            case DATABASE_DOWN -> !application.database().isEmpty();
                            case FILES_DOWN -> true;
                            case APPLICATION_DOWN ->
                                    owner(service, each.subject()).equals(Optional.of(application));
                            default -> false;
                        });
    }

    private static Stream<Condition> open(List<Alarm> alarms) {
        return alarms.stream().filter(Alarm::isOpen).map(Condition::of);
    }

    /**
     * Returns the application that a name denotes, or whose instance, worker or static files it
     * does.
     */
    private static Optional<ServedApplication> owner(ServiceOverview service, String subject) {
        for (ServedApplication application : service.applications()) {
            if (subject.equals(application.name())
                    || subject.equals(application.name() + ".static")
                    || application.workers().stream()
                            .anyMatch(worker -> worker.resource().equals(subject))
                    || application.instances().stream()
                            .anyMatch(instance -> instance.resource().equals(subject))) {
                return Optional.of(application);
            }
        }
        return Optional.empty();
    }

    private static boolean isOpen(List<Alarm> alarms, Condition condition) {
        return alarms.stream()
                .anyMatch(alarm -> alarm.isOpen() && Condition.of(alarm).isSameEvent(condition));
    }
}
