package io.aplomb.api.verdict;

import io.aplomb.api.platform.ClusterOverview.NodeStatus;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.api.platform.ServiceOverview.ServedApplication;
import io.aplomb.api.platform.StatusValue;
import io.aplomb.api.verdict.PlatformProblem.Impact;
import java.util.ArrayList;
import java.util.List;

/**
 * The verdict on a platform: whether it serves, whether it is redundant, and what is wrong.
 * Immutable.
 *
 * @param problems the problems, the most severe first
 */
public record PlatformVerdict(
        ServiceState state,
        RedundancyState redundancy,
        List<PlatformProblem> problems,
        List<PartSummary> parts) {
    /** With fewer nodes, the loss of one leaves no majority. */
    private static final int MIN_NODES = 3;

    /** Whether clients are served. */
    public enum ServiceState implements StatusValue {
        SERVING,
        /** At least one problem is an outage. */
        DOWN,
        /** The other site is meant to serve. */
        STANDBY,
        /**
         * Only witnesses have answered, which do not know the resources, or the others serve
         * without this machine and it cannot reach them.
         */
        UNKNOWN;

        @Override
        public String toString() {
            return StatusValue.label(this);
        }
    }

    /** Whether every part has a second machine, and all of these are in service. */
    public enum RedundancyState implements StatusValue {
        REDUNDANT,
        NOT_REDUNDANT,
        /** A machine outside a cluster does not know its peers. */
        UNKNOWN;

        @Override
        public String toString() {
            return StatusValue.label(this);
        }
    }

    /**
     * The state of one part, in English.
     *
     * @param kind such as {@code application} or {@code database}
     */
    public record PartSummary(String kind, String name, String state, String detail) {}

    /** Copies the lists. */
    public PlatformVerdict {
        problems = List.copyOf(problems);
        parts = List.copyOf(parts);
    }

    /** Returns whether there is no outage only because a first database has no clients yet. */
    public boolean isBeingSetUp() {
        return state == ServiceState.SERVING
                && problems.stream().anyMatch(each -> each.kind() == ProblemKind.DATABASE_DOWN)
                && parts.stream()
                        .noneMatch(each -> each.state().equals(ServiceState.SERVING.toString()));
    }

    /**
     * Returns whether nothing has failed, but no application serves more than a maintenance page.
     */
    public boolean showsOnlyMaintenance() {
        List<String> states =
                parts.stream()
                        .filter(each -> each.kind().equals(ApplicationCheck.KIND))
                        .map(PartSummary::state)
                        .distinct()
                        .toList();
        return state == ServiceState.SERVING
                && states.equals(List.of(ApplicationCheck.MAINTENANCE));
    }

    /** Returns the verdict on a snapshot. Pure. */
    public static PlatformVerdict of(PlatformSnapshot snapshot) {
        Facts facts = new Facts(snapshot);
        Problems problems = new Problems();
        DataChecks data = new DataChecks(facts, problems);
        ServiceChecks services = new ServiceChecks(facts, problems);
        List<ApplicationCheck> applications =
                facts.service().applications().stream()
                        .map(application -> new ApplicationCheck(facts, application))
                        .toList();

        // Causes are checked before their consequences.
        new MachineChecks(facts, problems).run();
        List<PartSummary> stores = data.run();
        if (applications.isEmpty() && facts.cluster().service() != null && !facts.isStandby()) {
            problems.add(Impact.OUTAGE, ProblemKind.NO_APPLICATION, snapshot.name());
        }
        applications.forEach(application -> application.addTo(problems));
        applications.forEach(application -> application.workers().addTo(problems));
        services.run();

        List<PartSummary> parts = new ArrayList<>();
        for (ApplicationCheck application : applications) {
            parts.add(application.summary());
            parts.addAll(application.workers().summaries());
        }
        parts.addAll(services.summaries());
        parts.addAll(stores);
        boolean redundant =
                !problems.reduceRedundancy()
                        && hasSpareMachines(facts)
                        && data.hasSecondCopies()
                        && services.hasSpareServers()
                        && applications.stream().allMatch(ApplicationCheck::hasSeveralMachines);
        RedundancyState redundancy =
                redundant ? RedundancyState.REDUNDANT : RedundancyState.NOT_REDUNDANT;
        List<PlatformProblem> found = problems.toList();
        return new PlatformVerdict(
                state(facts, found),
                snapshot.cluster() == null ? RedundancyState.UNKNOWN : redundancy,
                found,
                parts);
    }

    /** Returns all problems, each followed by its consequences. */
    public List<PlatformProblem> allProblems() {
        List<PlatformProblem> all = new ArrayList<>();
        for (PlatformProblem problem : problems) {
            all.add(problem);
            all.addAll(problem.related());
        }
        return all;
    }

    /**
     * Returns the problems that stop clients, or that take a part or a failover out of service. A
     * platform without any is complete, even if its file asks for no redundancy.
     */
    public List<PlatformProblem> shortfalls() {
        return allProblems().stream()
                .filter(problem ->
                        problem.impact() == Impact.OUTAGE || problem.kind().reducesRedundancy())
                .toList();
    }

    private static boolean hasSpareMachines(Facts facts) {
        int nodes = facts.cluster().nodes().size();
        for (ServedApplication application : facts.service().applications()) {
            long balancers =
                    facts.backends().stream()
                            .filter(backend -> application.isServedBy(backend.status()))
                            .map(Facts.Backend::machine)
                            .distinct()
                            .count();
            if (balancers == 1) {
                return false;
            }
        }
        return nodes >= MIN_NODES || (nodes == 2 && facts.cluster().fencing());
    }

    private static ServiceState state(Facts facts, List<PlatformProblem> problems) {
        if (!facts.cluster().quorum()
                && facts.service().excluded().containsKey(facts.snapshot().self())) {
            return ServiceState.UNKNOWN;
        }
        if (facts.cluster().quorum()
                && facts.reachable().stream()
                        .allMatch(machine ->
                                facts.node(machine.name())
                                        .filter(NodeStatus::witness)
                                        .isPresent())) {
            return ServiceState.UNKNOWN;
        }
        if (problems.stream().anyMatch(problem -> problem.impact() == Impact.OUTAGE)) {
            return ServiceState.DOWN;
        }
        return facts.isStandby() ? ServiceState.STANDBY : ServiceState.SERVING;
    }
}
