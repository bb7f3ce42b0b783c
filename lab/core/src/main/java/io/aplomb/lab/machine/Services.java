package io.aplomb.lab.machine;

import io.aplomb.base.Check;
import io.aplomb.base.Suggestions;
import io.aplomb.lab.topology.MachinePlan.ServicePlan;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** What a machine runs by itself, in the order of their start. Any thread may use it. */
public final class Services {
    private final LabMachine machine;
    private final List<LabService> all = new CopyOnWriteArrayList<>();

    Services(LabMachine machine) {
        this.machine = machine;
    }

    /** Adds one, which the next boot starts. */
    public void add(ServicePlan plan) {
        all.add(new LabService(machine, plan));
    }

    /** All, in the order of their start. */
    public List<LabService> all() {
        return List.copyOf(all);
    }

    /**
     * One of them.
     *
     * @throws IllegalArgumentException with a suggestion, when there is none of that name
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
                throw new IOException(failed.getMessage() + ended(service), failed);
            }
        }
    }

    /** What else has ended, for that may be why a service fails. */
    private String ended(LabService failed) throws IOException {
        StringBuilder told = new StringBuilder();
        for (LabService each : all) {
            if (each != failed && each.hasEnded()) {
                told.append('\n').append(each.failure("has ended").getMessage());
            }
        }
        return told.toString();
    }

    /** Waits until each is ready. */
    public void awaitReady() throws IOException {
        for (LabService service : all) {
            service.awaitReady();
        }
    }

    /** Asks all to end, the last one first, and waits for each. */
    public void stopAll() throws IOException {
        for (LabService service : all().reversed()) {
            service.stop();
        }
    }
}
