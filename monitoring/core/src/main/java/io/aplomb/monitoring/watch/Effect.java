package io.aplomb.monitoring.watch;

import io.aplomb.monitoring.model.Service;
import io.aplomb.monitoring.model.Service.Invocation;
import io.aplomb.monitoring.model.ServiceName;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Action that the caller must perform, in the order returned. */
public sealed interface Effect {

    /**
     * Runs a monitor, whose result the caller must report back.
     *
     * @param hosts additional arguments
     * @param environment variables to add to the process's environment
     */
    record RunMonitor(
            Service service,
            Invocation monitor,
            List<String> hosts,
            Map<String, String> environment)
            implements Effect {
        public RunMonitor {
            hosts = List.copyOf(hosts);
            environment = Collections.unmodifiableMap(new LinkedHashMap<>(environment));
        }
    }

    /**
     * Runs an alert program.
     *
     * @param kind the value of {@code MON_ALERTTYPE}
     * @param flag the command-line flag for that type, or empty
     * @param hosts the group's hosts
     * @param atMs the time in epoch milliseconds
     * @param input the program's standard input, whose first line is the summary
     */
    record RunAlert(
            ServiceName service,
            String kind,
            String flag,
            Invocation alert,
            List<String> hosts,
            long atMs,
            Map<String, String> environment,
            String input)
            implements Effect {
        public RunAlert {
            hosts = List.copyOf(hosts);
            environment = Collections.unmodifiableMap(new LinkedHashMap<>(environment));
        }
    }

    /** Records a change in a service's availability. */
    record Measured(ServiceName service, AvailabilityState presence, String summary)
            implements Effect {}

    /**
     * Records a failed check, which may repeat an earlier failure.
     *
     * @param text group, service, epoch second and summary, in Mon's format
     */
    record Failed(String text) implements Effect {}

    /** Records the end of an outage. */
    record Recovered(ServiceName service, long firstFailureMs, long intervalMs, String summary)
            implements Effect {}

    /** Writes a log message. */
    record Log(boolean warning, String text) implements Effect {}

    /** Replies to an operator's command. */
    record Reply(boolean success, String text) implements Effect {}
}
