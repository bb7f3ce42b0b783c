package io.aplomb.monitoring.watch;

import io.aplomb.monitoring.model.AlertPeriod.Occasion;
import io.aplomb.monitoring.model.ServiceName;

/** What happens to the monitoring. */
public sealed interface Input {

    /** Time passes. */
    record Tick() implements Input {}

    /**
     * A monitor has ended.
     *
     * @param exit its exit status; 0 says that all is well
     * @param output whose first line is the summary
     */
    record Answered(ServiceName service, int exit, String output) implements Input {}

    /** A service told how it is. */
    record Trapped(ServiceName service, int status, String output) implements Input {}

    /**
     * Somebody says that he looks after a failure.
     *
     * @param comment with his name
     */
    record Acknowledge(ServiceName service, String comment) implements Input {}

    /** Alerts of a service are wanted, or are not. */
    record EnableService(ServiceName service, boolean enabled, String author) implements Input {}

    /** The same of all services of a group. */
    record EnableWatch(String group, boolean enabled) implements Input {}

    /** A host is asked, or is not, in all groups. */
    record EnableHost(String host, boolean enabled) implements Input {}

    /** A service is asked at once. */
    record TestMonitor(ServiceName service) implements Input {}

    /** Alerts of a period are called, to see whether they work. */
    record TestAlert(ServiceName service, Occasion occasion, int exit, String period)
            implements Input {}

    /** Services are asked, or nobody is asked and nobody is told. */
    record Run(boolean running) implements Input {}
}
