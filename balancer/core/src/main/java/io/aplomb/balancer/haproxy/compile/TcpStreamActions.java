package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.PacketMark;
import io.aplomb.balancer.model.TcpAction;
import java.util.List;

/**
 * Parsers for the {@code tcp-request} and {@code tcp-response} actions on counters, packets, logs
 * and queues.
 */
final class TcpStreamActions {

    private final LoadContext load;
    private final CounterActions counters;

    TcpStreamActions(LoadContext load) {
        this.load = load;
        this.counters = new CounterActions(load);
    }

    void everywhere(ActionTable<TcpAction> table) {
        table.on(
                "sc-inc-gpc",
                (line, site) -> new TcpAction.ChangeCounter(counters.increment(line, site)));
        table.on(
                "sc-add-gpc",
                (line, site) -> new TcpAction.ChangeCounter(counters.change(line, site, false)));
        table.on(
                "sc-set-gpt",
                (line, site) -> new TcpAction.ChangeCounter(counters.change(line, site, true)));
        for (String token : List.of("set-tos", "set-fc-tos")) {
            mark(table, token, PacketMark.Kind.TRAFFIC_CLASS);
        }
        for (String token : List.of("set-mark", "set-fc-mark")) {
            mark(table, token, PacketMark.Kind.FIREWALL_MARK);
        }
    }

    private void mark(ActionTable<TcpAction> table, String token, PacketMark.Kind kind) {
        table.on(token, (line, site) -> new TcpAction.MarkPackets(counters.mark(line, site, kind)));
    }

    static void logLevel(ActionTable<TcpAction> table) {
        table.on(
                "set-log-level",
                (line, site) -> new TcpAction.SetLogLevel(HttpActions.level(line)));
    }

    void priority(ActionTable<TcpAction> table) {
        table.on(
                "set-priority-class",
                (line, site) ->
                        new TcpAction.SetPriority(
                                load.expressions().expression(line, site.point()), false));
        table.on(
                "set-priority-offset",
                (line, site) ->
                        new TcpAction.SetPriority(
                                load.expressions().expression(line, site.point()), true));
    }

    static void nice(ActionTable<TcpAction> table, LoopDraft loops) {
        table.on("set-nice", (line, site) -> new TcpAction.SetNice(loops.nice(line)));
    }
}
