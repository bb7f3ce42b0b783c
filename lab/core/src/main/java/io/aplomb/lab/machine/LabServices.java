package io.aplomb.lab.machine;

import io.aplomb.base.Check;
import io.aplomb.base.Suggestions;
import io.aplomb.lab.topology.MachinePlan.ServicePlan;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The services that a machine starts at boot, in start order. Thread-safe. */
public final class LabServices {
    private final LabMachine machine;
    private final List<LabService> all = new CopyOnWriteArrayList<>();

    LabServices(LabMachine machine) {
        this.machine = machine;
    }

    /** Adds a service, to be started at the next boot. */
    public void add(ServicePlan plan) {
        all.add(new LabService(machine, plan));
    }

    /** Returns all services in start order. */
    public List<LabService> all() {
        return List.copyOf(all);
    }

    /**
     * Returns the named service.
     *
     * @throws IllegalArgumentException with a suggestion, if there is none
     */
    public LabService named(String name) {
        List<String> names = all.stream().map(each -> each.plan().name()).toList();
        int index = names.indexOf(name);
        Check.argument(
                index >= 0,
                "%s has no service '%s'; %s"
                        .formatted(machine.name(), name, Suggestions.advice(name, names)));
        return all.get(index);
    }

    void startAll() throws IOException {
        for (LabService service : all) {
            try {
                service.start();
            } catch (IOException failed) {
                throw new IOException(failed.getMessage() + describeExited(service), failed);
            }
        }
    }

    /**
     * Describes the other services that have exited, since they may be the cause of the failure.
     */
    private String describeExited(LabService failed) throws IOException {
        StringBuilder report = new StringBuilder();
        for (LabService each : all) {
            if (each != failed && each.hasEnded()) {
                report.append('\n').append(each.failure("has ended").getMessage());
            }
        }
        return report.toString();
    }

    /** Waits until every service is ready. */
    public void awaitReady() throws IOException {
        for (LabService service : all) {
            service.awaitReady();
        }
    }

    /** Stops all services in reverse order, waiting for each. */
    public void stopAll() throws IOException {
        for (LabService service : all().reversed()) {
            service.stop();
        }
    }
}
