package io.aplomb.monitoring.watch;

import io.aplomb.monitoring.model.AlertPeriod;
import io.aplomb.monitoring.model.ServiceName;
import io.aplomb.monitoring.watch.AlertRules.Occurrence;
import io.aplomb.monitoring.watch.Remembered.Status;
import java.util.List;
import java.util.Optional;

/** What people want. Each is answered. */
final class Orders {

    private final Board board;

    Orders(Board board) {
        this.board = board;
    }

    private void reply(boolean done, String text) {
        board.add(new Effect.Reply(done, text));
    }

    /** The service, or an answer that there is none. */
    private Optional<Live> found(ServiceName name) {
        Optional<Live> live = Optional.ofNullable(board.services.get(name));
        if (live.isEmpty()) {
            reply(
                    false,
                    "there is no service %s; there are %s"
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
            reply(false, "%s does not fail".formatted(order.service()));
            return;
        }
        live.acknowledged = order.comment();
        reply(true, "%s alerts nobody until it is well again".formatted(order.service()));
        board.tell(live, Occurrence.acknowledged(order.comment()), now);
    }

    void enable(Input.EnableService order, Now now) {
        Optional<Live> found = found(order.service());
        if (found.isEmpty()) {
            return;
        }
        Live live = found.get();
        if (!order.enabled() && !live.disabled) {
            // before it is, for then nobody is told anything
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
                        : "nothing watches a group %s".formatted(order.group()));
        changed(List.copyOf(board.services.values()), now);
    }

    void enable(Input.EnableHost order, Now now) {
        boolean known = board.switches.enableHost(order.host(), order.enabled());
        reply(
                known,
                known
                        ? "%s is asked %s"
                                .formatted(order.host(), order.enabled() ? "again" : "no more")
                        : "no group has a host %s".formatted(order.host()));
        changed(List.copyOf(board.services.values()), now);
    }

    private static String said(boolean enabled) {
        return enabled ? "alerts again" : "alerts nobody; the time counts as planned maintenance";
    }

    /** A maintenance begins at once; after one it is asked how things are. */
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
        reply(true, running ? "services are asked again" : "nobody is asked and nobody is told");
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
                                            ? "%s is asked now".formatted(order.service())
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
                    "%s has no period '%s'; there are %s"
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
        reply(true, "%d alerts are called".formatted(calls.size()));
    }
}
