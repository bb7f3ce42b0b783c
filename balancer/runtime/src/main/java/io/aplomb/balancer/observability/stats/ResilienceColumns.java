package io.aplomb.balancer.observability.stats;

import io.aplomb.balancer.model.Balance;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.Counters;
import io.aplomb.balancer.state.ResilienceState;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.upstream.balance.MovingAverage;

/** Fills the columns described in docs/guides/resilience.md, each only if its feature is in use. */
final class ResilienceColumns {
    private ResilienceColumns() {}

    static void backend(BackendRuntime backend, StatsRow.Builder row) {
        ResilienceState safeguards = backend.safeguards();
        Counters counters = backend.counters();
        if (safeguards.ejects()) {
            row.put(
                            Column.EJECT_CUR,
                            backend.servers().stream().filter(ServerRuntime::isEjected).count())
                    .put(Column.EJECT_TOT, counters.sum(Counter.EJECTIONS));
        }
        if (safeguards.breaker() != null) {
            row.put(Column.CIRCUIT_OPEN, safeguards.breaker().isClosed() ? 0 : 1)
                    .put(Column.CIRCUIT_TRIPS, counters.sum(Counter.CIRCUIT_TRIPS))
                    .put(Column.CIRCUIT_DENIED, counters.sum(Counter.CIRCUIT_DENIED));
        }
        if (safeguards.budget() != null) {
            row.put(Column.RETRY_DENIED, counters.sum(Counter.RETRIES_DENIED));
        }
        if (counters.total(Counter.COPIES) > 0) {
            row.put(Column.MIRROR_TOT, counters.sum(Counter.COPIES))
                    .put(Column.MIRROR_DROP, counters.sum(Counter.COPIES_DROPPED));
        }
    }

    static void server(ServerRuntime server, StatsRow.Builder row) {
        BackendRuntime backend = server.backendRuntime();
        if (backend.safeguards().ejects()) {
            row.put(Column.EJECT_CUR, server.isEjected() ? 1 : 0)
                    .put(Column.EJECT_TOT, server.counters().sum(Counter.EJECTIONS));
        }
        if (backend.part().balance() instanceof Balance.LeastTime) {
            average(Column.LB_TIME, server.feedback().timeUs(), row);
        } else if (backend.part().balance() instanceof Balance.LoadHeader) {
            average(Column.LB_LOAD, server.feedback().loadPercent(), row);
        }
    }

    private static void average(Column column, MovingAverage average, StatsRow.Builder row) {
        if (average.value() >= 0) {
            row.put(column, Math.round(average.value()));
        }
    }
}
