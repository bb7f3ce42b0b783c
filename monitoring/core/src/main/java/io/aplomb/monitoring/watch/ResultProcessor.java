package io.aplomb.monitoring.watch;

import io.aplomb.monitoring.model.Service.Dependencies;
import io.aplomb.monitoring.watch.AlertRules.MonitorEvent;
import io.aplomb.monitoring.watch.PersistentServiceState.Status;

/** Applies check and trap results to a service's state and triggers the resulting alerts. */
final class ResultProcessor {

    private static final long SECOND_MS = 1000;

    private final ServiceTable table;

    ResultProcessor(ServiceTable table) {
        this.table = table;
    }

    void process(ServiceState state, MonitorEvent failure, Now now) {
        state.dependenciesHold = table.dependenciesHold(state, Dependencies::alerts, now);
        if (failure.exit() == null || failure.exit() == 0) {
            succeeded(state, failure.text(), now);
        } else {
            failed(state, failure, failure.exit(), now);
        }
    }

    private void failed(ServiceState state, MonitorEvent event, int exit, Now now) {
        String output = event.text();
        state.exit = exit;
        state.failures++;
        state.lastFailureMs = now.ms();
        if (state.status != Status.FAIL) {
            state.firstFailureMs = now.ms();
        }
        state.changeStatus(Status.FAIL, now.ms());
        state.summary = ServiceState.summary(output);
        table.add(
                new Effect.Failed(
                        "%s %s %d %s"
                                .formatted(
                                        state.service.name().group(),
                                        state.service.name().service(),
                                        now.ms() / SECOND_MS,
                                        state.summary)));
        table.recordState(state, FailingHosts.presence(state, table.hostsToCheck(state)));
        table.redistribute(state, event, now);
        if (state.service.unackSummary()
                && !state.acknowledged.isEmpty()
                && !ServiceState.summary(state.failureOutput).equals(state.summary)) {
            AlertRules.unacknowledge(state);
        }
        if (state.dependenciesHold && state.acknowledged.isEmpty()) {
            table.alert(state, event, now);
        }
        state.failureOutput = output;
        state.output = output;
    }

    private void succeeded(ServiceState state, String output, Now now) {
        boolean recovered = state.status == Status.FAIL;
        state.exit = 0;
        state.changeStatus(Status.OK, now.ms());
        // An upalert receives the output of the last failure.
        MonitorEvent up = MonitorEvent.up(state.output == null ? "" : state.output);
        table.redistribute(state, up, now);
        if (recovered) {
            table.alert(state, up, now);
            table.add(
                    new Effect.Recovered(
                            state.service.name(),
                            state.firstFailureMs,
                            state.service.schedule().intervalMs(),
                            state.summary == null ? "" : state.summary));
            state.recoveredMs = now.ms();
        }
        AlertRules.resetHistory(state);
        state.acknowledged = "";
        state.firstFailureMs = 0;
        state.lastFailureMs = 0;
        state.failures = 0;
        state.failureOutput = "";
        state.lastSuccessMs = now.ms();
        state.output = output;
        state.summary = output.lines().findFirst().orElse(null);
        table.recordState(state, AvailabilityState.UP);
    }
}
