package io.aplomb.monitoring.watch;

import io.aplomb.monitoring.model.Service.Needs;
import io.aplomb.monitoring.watch.AlertRules.Occurrence;
import io.aplomb.monitoring.watch.Remembered.Status;

/** Applies check and trap results to a service's state and triggers the resulting alerts. */
final class Results {

    private static final long SECOND_MS = 1000;

    private final Board board;

    Results(Board board) {
        this.board = board;
    }

    void take(Live live, Occurrence failure, Now now) {
        live.dependenciesHold = board.holds(live, Needs::alerts, now);
        if (failure.exit() == null || failure.exit() == 0) {
            succeeded(live, failure.text(), now);
        } else {
            failed(live, failure, failure.exit(), now);
        }
    }

    private void failed(Live live, Occurrence what, int exit, Now now) {
        String output = what.text();
        live.exit = exit;
        live.failures++;
        live.lastFailureMs = now.ms();
        if (live.status != Status.FAIL) {
            live.firstFailureMs = now.ms();
        }
        live.become(Status.FAIL, now.ms());
        live.summary = Live.summary(output);
        board.add(
                new Effect.Failed(
                        "%s %s %d %s"
                                .formatted(
                                        live.service.name().group(),
                                        live.service.name().service(),
                                        now.ms() / SECOND_MS,
                                        live.summary)));
        board.measured(live, Hosts.presence(live, board.askedHosts(live)));
        board.redistribute(live, what, now);
        if (live.service.unackSummary()
                && !live.acknowledged.isEmpty()
                && !Live.summary(live.failureOutput).equals(live.summary)) {
            AlertRules.startAnew(live);
        }
        if (live.dependenciesHold && live.acknowledged.isEmpty()) {
            board.tell(live, what, now);
        }
        live.failureOutput = output;
        live.output = output;
    }

    private void succeeded(Live live, String output, Now now) {
        boolean back = live.status == Status.FAIL;
        live.exit = 0;
        live.become(Status.OK, now.ms());
        // An upalert receives the output of the last failure.
        Occurrence up = Occurrence.up(live.output == null ? "" : live.output);
        board.redistribute(live, up, now);
        if (back) {
            board.tell(live, up, now);
            board.add(
                    new Effect.Recovered(
                            live.service.name(),
                            live.firstFailureMs,
                            live.service.rhythm().intervalMs(),
                            live.summary == null ? "" : live.summary));
            live.wellAgainMs = now.ms();
        }
        AlertRules.forget(live);
        live.acknowledged = "";
        live.firstFailureMs = 0;
        live.lastFailureMs = 0;
        live.failures = 0;
        live.failureOutput = "";
        live.lastSuccessMs = now.ms();
        live.output = output;
        live.summary = output.lines().findFirst().orElse(null);
        board.measured(live, Presence.UP);
    }
}
