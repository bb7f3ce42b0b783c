package io.aplomb.cluster.alert;

import java.util.Set;

/** A cluster event that can trigger an alert. Immutable. */
public sealed interface AlertEvent {

    /**
     * A node joined or left the cluster.
     *
     * @param nodeId the node's number, as in Corosync and Pacemaker
     * @param online true if the node joined
     * @param cleanShutdown for a node that left: whether it shut down cleanly on request
     * @param cause why the node left; empty if it joined
     * @param exclusiveResources the resources that ran only on this node
     */
    record NodeChanged(
            String node,
            int nodeId,
            boolean online,
            boolean cleanShutdown,
            String cause,
            Set<ActiveResource> exclusiveResources)
            implements AlertEvent {
        public NodeChanged {
            exclusiveResources = Set.copyOf(exclusiveResources);
        }
    }

    /**
     * A fencing attempt, successful or not.
     *
     * @param action {@code off}, {@code reboot} or {@code on}
     * @param device the fence device used
     * @param by the node that performed the fencing
     * @param wasOnline whether the cluster considered the target online
     * @param detail the reason for the failure; empty on success
     * @param exclusiveResources the resources that ran only on the target
     */
    record Fenced(
            String target,
            String action,
            String device,
            String by,
            boolean succeeded,
            boolean wasOnline,
            String detail,
            Set<ActiveResource> exclusiveResources)
            implements AlertEvent {
        /** The device name recorded when an operator confirms that the node is down. */
        public static final String HUMAN = "human";

        public Fenced {
            exclusiveResources = Set.copyOf(exclusiveResources);
        }
    }

    /**
     * A resource operation finished, or the result of a recurring one changed.
     *
     * @param status Pacemaker's {@code op-status}
     * @param targetRc the expected exit code
     * @param executedMs the execution time
     * @param reason the agent's exit reason; may be empty
     */
    record OperationFinished(
            String node,
            String resource,
            String operation,
            long intervalMs,
            int rc,
            int status,
            int targetRc,
            long executedMs,
            String reason)
            implements AlertEvent {
        private static final int RUNNING = 0;
        private static final int NOT_RUNNING = 7;
        private static final int PROMOTED = 8;

        /** Returns whether the operation had the expected result. */
        public boolean succeeded() {
            return status == 0 && rc == targetRc;
        }

        /**
         * Returns whether this is a probe: a one-time monitor that detects the resource's initial
         * state.
         */
        public boolean isProbe() {
            return operation.equals("monitor") && intervalMs == 0;
        }

        /** Returns whether this is a probe with an unremarkable result, which triggers no alert. */
        public boolean isRoutineProbe() {
            return isProbe() && status == 0 && (rc == targetRc || rc == NOT_RUNNING);
        }

        /**
         * Returns whether this result proves that the resource now runs in at least the given role.
         */
        boolean provesRunning(ActiveResource active) {
            boolean up =
                    switch (operation) {
                        case "start", "migrate_from" -> succeeded() && !active.promoted();
                        case "promote" -> succeeded();
                        case "monitor" ->
                                status == 0
                                        && (rc == PROMOTED
                                                || (rc == RUNNING && !active.promoted()));
                        default -> false;
                    };
            return up && resource.equals(active.resource());
        }
    }

    /**
     * A node attribute changed.
     *
     * @param value the new value; empty if the attribute was deleted
     */
    record AttributeChanged(String node, int nodeId, String name, String value)
            implements AlertEvent {}

    /**
     * An event that the agent of a resource has committed with its state, such as a failover of a
     * database.
     *
     * @param node empty if the event concerns no single node
     * @param kind a keyword for scripts, such as {@code primary-lost}
     */
    record ResourceNotice(String resource, String node, String kind, String text)
            implements AlertEvent {
        boolean isAlarm() {
            return NoticeKinds.isAlarm(kind);
        }

        boolean isRecovery() {
            return NoticeKinds.isRecovery(kind);
        }
    }

    /**
     * A node lost or regained the quorum. Without a quorum nothing can be committed, so this event
     * is never in the alert log: the node sends it itself.
     *
     * @param detail the reason for the loss
     */
    record QuorumChanged(String node, boolean present, String detail) implements AlertEvent {}

    /**
     * An incident changed state. Sent only to recipients that group alerts by cause.
     *
     * @param subject the affected node or resource
     * @param sinceMs when the incident started, in milliseconds since the epoch
     */
    record IncidentTransition(
            IncidentOutcome outcome, Incident.Kind kind, String subject, long sinceMs)
            implements AlertEvent {}

    /** The new state of an incident. */
    enum IncidentOutcome {
        /** The resources of a lost node run elsewhere; the node is still away. */
        RESTORED,
        /** The cause is resolved. */
        RECOVERED,
        /** The configuration no longer requires the missing node or resources. */
        DROPPED
    }

    /**
     * A resource that was running.
     *
     * @param promoted whether it was in the promoted role
     */
    record ActiveResource(String resource, boolean promoted) {}
}
