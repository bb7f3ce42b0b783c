package io.aplomb.api.verdict;

import io.aplomb.api.platform.ProxyStatus.ServerStatus;
import io.aplomb.api.platform.ServiceOverview.FaultKind;
import io.aplomb.api.platform.ServiceOverview.ServedApplication;
import io.aplomb.api.platform.ServiceOverview.ServedInstance;
import io.aplomb.api.verdict.Facts.ServerState;
import io.aplomb.api.verdict.PlatformProblem.Impact;
import io.aplomb.api.verdict.PlatformVerdict.PartSummary;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The check of one application of a platform file. */
record ApplicationCheck(Facts facts, ServedApplication application) {
    static final String KIND = "application";
    static final String MAINTENANCE = "maintenance";

    /** An instance as the balancer of one machine sees it. */
    private record View(String balancer, ServerStatus server) {
        ServerState state() {
            return ServerState.of(server);
        }

        /** A single instance has no address while it starts or stops. */
        boolean lacksAddress() {
            return server.status().equals("MAINT (resolution)");
        }
    }

    void addTo(Problems problems) {
        String name = application.name();
        if (facts.isStandby()) {
            return;
        }
        if (application.maintenance()) {
            problems.add(Impact.WARNING, ProblemKind.APPLICATION_MAINTENANCE, name);
        } else if (isDown()) {
            addOutage(problems, ProblemKind.APPLICATION_DOWN);
        } else if (requestsFail()) {
            addOutage(problems, ProblemKind.REQUESTS_FAIL);
        }

        facts.fault(FaultKind.PAGE, name)
                .ifPresent(fault ->
                        problems.add(Impact.WARNING, ProblemKind.PAGE_FAILS, name, fault.detail()));
        if (facts.fault(FaultKind.SLOWNESS, name).isPresent()) {
            problems.add(Impact.WARNING, ProblemKind.PAGES_SLOW, name);
        }
        if (!application.formerSecrets().isEmpty()) {
            problems.add(
                    Impact.WARNING,
                    ProblemKind.FORMER_SECRETS,
                    name,
                    String.join(", ", application.formerSecrets()));
        }
        for (ServedInstance instance : application.instances()) {
            Problems.Entry problem = check(instance, problems);
            if (problem != null) {
                problem.onMachines(List.of(instance.machine()))
                        .ofResource(instance.resource())
                        .explainsResource(instance.resource());
            }
        }
    }

    WorkerCheck workers() {
        return new WorkerCheck(facts, application);
    }

    private boolean requestsFail() {
        return facts.fault(FaultKind.REQUESTS, application.name()).isPresent();
    }

    private void addOutage(Problems problems, ProblemKind kind) {
        Problems.Entry outage =
                problems.add(Impact.OUTAGE, kind, application.name()).onMachines(machines());
        application.instances().forEach(instance -> outage.explainsResource(instance.resource()));
    }

    private Problems.@Nullable Entry check(ServedInstance instance, Problems problems) {
        String name = application.name();
        String id = instance.resource();
        if (facts.nodesOf(id).isEmpty() || views(instance).stream().anyMatch(View::lacksAddress)) {
            return problems.add(Impact.WARNING, ProblemKind.INSTANCE_STOPPED, id, name);
        }
        for (View view : views(instance)) {
            if (view.state() == ServerState.DOWN && view.server().isEjected()) {
                return problems.add(
                        Impact.WARNING,
                        ProblemKind.INSTANCE_REMOVED,
                        id,
                        name,
                        view.server().ejection());
            }
            if (view.state() == ServerState.DOWN) {
                return problems.add(
                        Impact.WARNING,
                        ProblemKind.INSTANCE_UNHEALTHY,
                        id,
                        name,
                        view.balancer(),
                        view.server().check());
            }
            if (view.state() == ServerState.DRAINED) {
                return problems.add(Impact.WARNING, ProblemKind.INSTANCE_DRAINED, id, name);
            }
        }
        return isHealthy(instance)
                ? null
                : problems.add(Impact.WARNING, ProblemKind.INSTANCE_UNCHECKED, id, name);
    }

    private List<View> views(ServedInstance instance) {
        List<View> views = new ArrayList<>();
        for (Facts.Backend backend : facts.backends()) {
            for (ServerStatus server : backend.status().servers()) {
                if (instance.isBehind(server) && !facts.isLost(backend.machine())) {
                    views.add(new View(backend.machine(), server));
                }
            }
        }
        return views;
    }

    /** Returns the views that decide: that of the balancer with the clients, or else all. */
    private List<View> decidingViews(ServedInstance instance) {
        List<View> views = views(instance);
        return !views.isEmpty() && facts.addressHolders().contains(views.getFirst().balancer())
                ? List.of(views.getFirst())
                : views;
    }

    /** A running process is not enough, nor is the state that a balancer assumes at its start. */
    private boolean isHealthy(ServedInstance instance) {
        return decidingViews(instance).stream()
                .anyMatch(view -> view.state().serves() && !view.server().awaitsFirstCheck());
    }

    private boolean isDown() {
        return application.instances().stream().noneMatch(this::mayServe);
    }

    /**
     * A balancer that does not report may still serve an instance, but none knows an application
     * before its first deployment.
     */
    private boolean mayServe(ServedInstance instance) {
        List<View> views = decidingViews(instance);
        return views.isEmpty()
                ? application.released() && !facts.nodesOf(instance.resource()).isEmpty()
                : views.stream().anyMatch(view -> view.state().serves());
    }

    /** Returns whether the application can run on more than one machine. */
    boolean hasSeveralMachines() {
        return machines().size() > 1 || machines().contains("");
    }

    private List<String> machines() {
        return application.instances().stream().map(ServedInstance::machine).distinct().toList();
    }

    PartSummary summary() {
        long healthy = application.instances().stream().filter(this::isHealthy).count();
        String state = healthy == 0 ? "unchecked" : "serving";
        if (facts.isStandby()) {
            state = "standby";
        } else if (application.maintenance()) {
            state = MAINTENANCE;
        } else if (isDown() || requestsFail()) {
            state = "down";
        }
        return new PartSummary(
                KIND,
                application.name(),
                state,
                "%d of %d instances healthy".formatted(healthy, application.instances().size()));
    }
}
