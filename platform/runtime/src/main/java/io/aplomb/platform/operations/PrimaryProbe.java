package io.aplomb.platform.operations;

import io.aplomb.api.platform.ServiceOverview.FaultKind;
import io.aplomb.api.platform.ServiceOverview.MeasuredFault;
import io.aplomb.databases.model.Engine;
import io.aplomb.monitoring.probe.Probe;
import io.aplomb.monitoring.probe.Probes;
import java.util.List;
import java.util.Optional;

/**
 * The check of a primary whose daemon does not answer. It connects over the network, and does not
 * log in. Thread-safe.
 */
record PrimaryProbe(String set, Engine engine, String host, int port) {
    /** Longer than a harmless pause, and shorter than a round of the alarms. */
    private static final String TIMEOUT_S = "3";

    /** Returns the fault of a server that accepts no connection. It blocks for some seconds. */
    Optional<MeasuredFault> check() throws InterruptedException {
        String monitor =
                switch (engine.protocol()) {
                    case POSTGRESQL -> "postgresql.monitor";
                    case MYSQL -> "mysql.monitor";
                    case RESP -> "tcp.monitor";
                };
        try {
            Probe probe =
                    Probes.of(
                                    monitor,
                                    List.of("--port", String.valueOf(port), "--timeout", TIMEOUT_S))
                            .orElseThrow();
            if (probe.check(List.of(host)).exit() == 0) {
                return Optional.empty();
            }
        } catch (Probe.InvalidArgumentsException defect) {
            throw new IllegalStateException(defect);
        }
        return Optional.of(
                new MeasuredFault(
                        FaultKind.CONNECTIONS,
                        set,
                        "neither the primary nor its daemon is available"));
    }
}
