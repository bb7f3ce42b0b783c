package io.aplomb.monitoring.watch;

import io.aplomb.monitoring.model.AlertPeriod;
import io.aplomb.monitoring.model.ServiceName;
import io.aplomb.monitoring.watch.AlertRules.Occurrence;
import io.aplomb.monitoring.watch.Remembered.Status;
import java.util.List;
import java.util.Optional;

/** Handler for operator commands. Every command produces a reply. */
final class Orders {

    private final Board board;

    Orders(Board board) {
        this.board = board;
    }

    private void reply(boolean done, String text) {
        board.add(new Effect.Reply(done, text));
    }

    /** Returns the service, or queues an error reply if it does not exist. */
    private Optional<Live> found(ServiceName name) {
        Optional<Live> live = Optional.ofNullable(board.services.get(name));
        if (live.isEmpty()) {
            reply(
                    false,
                    "unknown service %s; known services: %s"
                            .formatted(
                                    name,
                                    String.join(
                                            ", ",
                                            board.services.keySet().stream()
                                                    .map(ServiceName::toString)
                                                    .toList())));
        }
        return live;
    }

    void acknowledge(Input.Acknowledge order, Now now) {
        Optional<Live> found = found(order.service());
        if (found.isEmpty()) {
            return;
        }
        Live live = found.get();
        if (live.status != Status.FAIL) {
            reply(false, "%s is not failing".formatted(order.service()));
            return;
        }
        live.acknowledged = order.comment();
        reply(true, "%s acknowledged; no alerts until it recovers".formatted(order.service()));
        board.tell(live, Occurrence.acknowledged(order.comment()), now);
    }

    void enable(Input.EnableService order, Now now) {
        Optional<Live> found = found(order.service());
        if (found.isEmpty()) {
            return;
        }
        Live live = found.get();
        if (!order.enabled() && !live.disabled) {
            // Alert first, because a disabled service sends no alerts.
            board.tell(live, Occurrence.disabled(order.author()), now);
        }
        live.disabled = !order.enabled();
        reply(true, "%s %s".formatted(order.service(), said(order.enabled())));
        changed(List.of(live), now);
    }

    void enable(Input.EnableWatch order, Now now) {
        boolean known = board.switches.enableWatch(order.group(), order.enabled());
        reply(
                known,
                known
                        ? "%s %s".formatted(order.group(), said(order.enabled()))
                        : "unknown watch group %s".formatted(order.group()));
        changed(List.copyOf(board.services.values()), now);
    }

    void enable(Input.EnableHost order, Now now) {
        boolean known = board.switches.enableHost(order.host(), order.enabled());
        reply(
                known,
                known
                        ? "%s %s"
                                .formatted(order.host(), order.enabled() ? "enabled" : "disabled")
                        : "unknown host %s".formatted(order.host()));
        changed(List.copyOf(board.services.values()), now);
    }

    private static String said(boolean enabled) {
        return enabled ? "enabled" : "disabled; the time counts as planned maintenance";
    }

    /** Starts or ends planned maintenance immediately, and schedules a check. */
    private void changed(List<Live> services, Now now) {
        for (Live live : services) {
            boolean disabled = board.switches.isDisabled(live);
            if (disabled != (live.presence == Presence.PLANNED)) {
                board.measured(live, disabled ? Presence.PLANNED : Presence.UNKNOWN);
                live.dueMs = now.tickMs();
            }
        }
    }

    void run(boolean running) {
        board.switches.run(running);
        reply(true, running ? "monitoring started" : "monitoring stopped; no checks or alerts will run");
    }

    void test(Input.TestMonitor order, Now now) {
        found(order.service())
                .ifPresent(
                        live -> {
                            boolean asked = live.service.monitor().isPresent();
                            live.dueMs = now.tickMs();
                            reply(
                                    asked,
                                    asked
                                            ? "checking %s now".formatted(order.service())
                                            : "%s has no monitor".formatted(order.service()));
                        });
    }

    void test(Input.TestAlert order, Now now) {
        Optional<Live> found = found(order.service());
        if (found.isEmpty()) {
            return;
        }
        Live live = found.get();
        Optional<AlertPeriod> period =
                live.service.periods().stream()
                        .filter(each -> each.label().equals(order.period()))
                        .findFirst();
        if (period.isEmpty()) {
            reply(
                    false,
                    "%s has no period '%s'; known periods: %s"
                            .formatted(
                                    order.service(),
                                    order.period(),
                                    String.join(
                                            "; ",
                                            live.service.periods().stream()
                                                    .map(AlertPeriod::label)
                                                    .toList())));
            return;
        }
        List<Effect> calls =
                board.rules(live, now)
                        .calls(period.get(), Occurrence.test(order.occasion(), order.exit()));
        calls.forEach(board::add);
        reply(true, "running %d alerts".formatted(calls.size()));
    }
}
