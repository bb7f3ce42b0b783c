package io.aplomb.monitoring.watch;

import io.aplomb.monitoring.model.AlertPeriod.Trigger;
import io.aplomb.monitoring.model.ServiceName;

/** Event or operator command for the monitoring state machine. */
public sealed interface Input {

    /** The time has advanced. */
    record Tick() implements Input {}

    /**
     * A monitor finished.
     *
     * @param exit its exit status, 0 for success
     * @param output its output, whose first line is the summary
     */
    record MonitorFinished(ServiceName service, int exit, String output) implements Input {}

    /** A trap reported the status of a service. */
    record TrapReceived(ServiceName service, int status, String output) implements Input {}

    /**
     * An operator acknowledges a failure.
     *
     * @param comment the comment, including the operator's name
     */
    record Acknowledge(ServiceName service, String comment) implements Input {}

    /** Enables or disables the alerts of a service. */
    record EnableService(ServiceName service, boolean enabled, String author) implements Input {}

    /** Enables or disables the alerts of all services of a group. */
    record EnableWatch(String group, boolean enabled) implements Input {}

    /** Enables or disables checks of a host in all groups. */
    record EnableHost(String host, boolean enabled) implements Input {}

    /** Checks a service immediately. */
    record TestMonitor(ServiceName service) implements Input {}

    /** Runs the alerts of a period as a test. */
    record TestAlert(ServiceName service, Trigger trigger, int exit, String period)
            implements Input {}

    /** Starts or stops all checks and alerts. */
    record Run(boolean running) implements Input {}
}
