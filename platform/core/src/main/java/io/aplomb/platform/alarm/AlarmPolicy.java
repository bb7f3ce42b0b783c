package io.aplomb.platform.alarm;

import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.PlatformSnapshot;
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

    /**
     * These rounds span a minute, in which an instance can start, or fail again after its return.
     */
    private static final int INSTANCE_ROUNDS = 13;

    /** Enough for a long drill, and small enough for one entry of the log. */
    private static final int MAX_ENDED = 100;

    private final Map<String, RequestWatch> requests = new HashMap<>();
    private final Map<Condition, Integer> presentRounds = new HashMap<>();
    private final Map<Condition, Integer> absentRounds = new HashMap<>();
    private int databaseRounds;
    private long completedRounds;
    private boolean recovers;
    private boolean followsOutage;

    private record Condition(Alarm.Kind kind, String subject) {
        static Condition of(Alarm alarm) {
            return new Condition(alarm.kind(), alarm.subject());
        }

        int raiseRounds() {
            return kind == Alarm.Kind.INSTANCE_UNHEALTHY ? INSTANCE_ROUNDS : RAISE_ROUNDS;
        }
    }

    /** The result of a round: the state to commit, and the verdict on which it rests. */
    public record Decision(Alarms alarms, PlatformVerdict verdict) {
        /** Returns whether this site serves. One good round during an outage is not enough. */
        public boolean serves() {
            return verdict.state() == ServiceState.SERVING && !reportsOutage(alarms.alarms());
        }
    }

    /**
     * Records that the cluster has just regained its majority. A database or an application that is
     * down in the first round has then been down for long, and needs no confirmation.
     */
    public void majorityRegained() {
        followsOutage = completedRounds == 0;
    }

    /**
     * Records that a node has just joined. In a leader's first rounds, it may have restored the
     * majority.
     */
    public void nodeJoined() {
        recovers = true;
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
        followsOutage = false;
        List<PlatformProblem> all = new ArrayList<>(verdict.problems());
        verdict.problems().forEach(problem -> all.addAll(problem.related()));
        List<Alarm> alarms =
                end(known.alarms(), conditions(all, service).keySet(), snapshot.atMs());
        raise(alarms, present, service, snapshot.atMs());
        boolean suspect =
                cause.isPresent()
                        || database.isPresent()
                        || requests.values().stream().anyMatch(RequestWatch::isSuspect);
        int outageRounds = reportsOutage(alarms) ? 0 : outageRounds(known, suspect);
        completedRounds++;
        return new Decision(new Alarms(alarms, faults, outageRounds), verdict);
    }

    private int neededOutageRounds(ServiceOverview service) {
        return recovers && completedRounds < RAISE_ROUNDS && service.maintainedMachine().isEmpty()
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
        List<MeasuredFault> faults = new ArrayList<>();
        for (ServedApplication application : watched) {
            MeasuredFault fault = new MeasuredFault(FaultKind.REQUESTS, application.name(), "");
            RequestWatch watch =
                    requests.computeIfAbsent(application.name(), _ -> new RequestWatch());
            if (watch.update(snapshot, application, known.faults().contains(fault))
                    || (overdue && watch.isSuspect())) {
                faults.add(fault);
            }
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
        if (followsOutage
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
        List<String> unreleased =
                service.applications().stream()
                        .filter(application -> !application.released())
                        .map(ServedApplication::name)
                        .toList();
        if (unreleased.size() == service.applications().size()) {
            return found;
        }
        for (PlatformProblem problem : problems) {
            Condition condition = condition(problem);
            boolean expected =
                    problem.values().stream()
                            .limit(1)
                            .map(name -> name.replaceFirst("\\.static$", ""))
                            .noneMatch(unreleased::contains);
            if (condition != null
                    && expected
                    && condition.kind().isOutage() == (problem.impact() == Impact.OUTAGE)) {
                found.putIfAbsent(condition, problem);
            }
        }
        return found;
    }

    /** The cluster and the capabilities send their own alerts for the other problems. */
    private static @Nullable Condition condition(PlatformProblem problem) {
        List<String> values = problem.values();
        return switch (problem.kind()) {
            case NO_BALANCER, BALANCER_SILENT, FRONTEND_FULL, ADDRESS_MISSING, ADDRESS_DUPLICATED ->
                    new Condition(Alarm.Kind.ENTRY_DOWN, "entry");
            case DATABASE_DOWN, DATABASE_CONNECTIONS, DATABASE_WRITES ->
                    new Condition(Alarm.Kind.DATABASE_DOWN, values.getFirst());
            case VOLUME -> new Condition(Alarm.Kind.FILES_DOWN, values.getFirst());
            case APPLICATION_DOWN, REQUESTS_FAIL, BACKEND_DOWN ->
                    new Condition(Alarm.Kind.APPLICATION_DOWN, values.getFirst());
            case INSTANCE_REMOVED -> new Condition(Alarm.Kind.INSTANCE_REMOVED, values.get(1));
            case INSTANCE_UNHEALTHY -> new Condition(Alarm.Kind.INSTANCE_UNHEALTHY, values.get(1));
            default -> null;
        };
    }

    private List<Alarm> end(List<Alarm> known, Set<Condition> present, long nowMs) {
        absentRounds.keySet().removeAll(present);
        List<Alarm> alarms = new ArrayList<>();
        long excess = known.stream().filter(alarm -> !alarm.isOpen()).count() - MAX_ENDED;
        for (Alarm alarm : known) {
            Condition condition = Condition.of(alarm);
            int needed = alarm.kind().isOutage() ? END_ROUNDS : INSTANCE_ROUNDS;
            if (!alarm.isOpen() && excess > 0) {
                excess--;
            } else if (alarm.isOpen()
                    && !present.contains(condition)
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

            if (presentRounds.getOrDefault(due, 0) < due.raiseRounds() || isOpen(alarms, due)) {
                continue;
            }
            boolean explained =
                    due.kind().compareTo(Alarm.Kind.APPLICATION_DOWN) >= 0
                            && usesDatabase(service, due.subject())
                            && (present.containsKey(database) || isOpen(alarms, database));
            Condition cause = explained ? database : due;
            if (!isOpen(alarms, cause)) {
                PlatformProblem problem = Objects.requireNonNull(present.get(cause));
                alarms.add(
                        new Alarm(
                                cause.kind(),
                                cause.subject(),
                                problem.text() + "; run: " + problem.command(),
                                nowMs,
                                0));
            }
        }
    }

    /**
     * Returns whether the subject of a condition is an application with a database, or one of its
     * instances.
     */
    private static boolean usesDatabase(ServiceOverview service, String subject) {
        return service.applications().stream()
                .filter(application -> !application.database().isEmpty())
                .anyMatch(
                        application ->
                                application.name().equals(subject)
                                        || application.instances().stream()
                                                .anyMatch(
                                                        instance ->
                                                                instance.resource()
                                                                        .equals(subject)));
    }

    private static boolean isOpen(List<Alarm> alarms, Condition condition) {
        return alarms.stream()
                .anyMatch(alarm -> alarm.isOpen() && Condition.of(alarm).equals(condition));
    }
}
