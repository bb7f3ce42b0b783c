package io.aplomb.platform.alarm;

import io.aplomb.cluster.alert.AlertEvent;
import io.aplomb.cluster.alert.AlertRecord;
import io.aplomb.cluster.alert.Incident;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The choice of the cluster's events that a platform does not send to people. No such event is a
 * failure, unless the {@link AlarmPolicy} reports that failure.
 *
 * @param maintained the machine whose turn it is in a maintenance
 * @param isAdvancing whether that goes on by itself, rather than waiting for the administrator
 * @param hasAlarms tests whether the policy reports the failures of a resource
 */
public record ClusterEvents(
        Optional<String> maintained, boolean isAdvancing, Predicate<String> hasAlarms) {
    /** The notices that the maintenance of a machine causes on any machine. */
    private static final Set<String> PLANNED =
            Set.of("switchover", "serving", "alone", "protected");

    /** The notices that it causes on that machine. */
    private static final Set<String> PLANNED_ON_MACHINE =
            Set.of("brick-down", "brick-up", "copy-outdated", "copy-current");

    /** Returns whether a record is left out. */
    public boolean omits(AlertRecord alert) {
        return switch (alert.event()) {
            case AlertEvent.OperationFinished it -> it.succeeded() || hasAlarms.test(it.resource());
            case AlertEvent.IncidentTransition it ->
                    it.kind() == Incident.Kind.RESOURCE && hasAlarms.test(it.subject());
            case AlertEvent.NodeChanged it -> alert.incident() == 0 && isMaintained(it.node());
            case AlertEvent.ResourceNotice it ->
                    (isAdvancing && PLANNED.contains(it.kind()))
                            || (isMaintained(it.node()) && PLANNED_ON_MACHINE.contains(it.kind()));
            case AlertEvent.Fenced _, AlertEvent.AttributeChanged _, AlertEvent.QuorumChanged _ ->
                    false;
        };
    }

    private boolean isMaintained(String machine) {
        return maintained.filter(machine::equals).isPresent();
    }
}
