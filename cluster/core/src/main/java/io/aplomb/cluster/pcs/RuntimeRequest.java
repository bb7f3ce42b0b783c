package io.aplomb.cluster.pcs;

import io.aplomb.cluster.model.Element;
import java.util.List;
import java.util.Optional;

/**
 * A request from a command to the running cluster. The arguments have been validated, and resource
 * names refer to the CIB on which the command ran. Immutable.
 *
 * <p>An empty string means that the value was not specified.
 */
public sealed interface RuntimeRequest {

    /** The condition that {@code --wait} checks once the cluster is idle. */
    enum Expectation {
        /** No further condition. */
        SETTLED,
        /** Each of the resources runs on some node. */
        RUNNING,
        /** None of the resources runs. */
        STOPPED
    }

    /**
     * Stores a changed CIB, waits until the cluster is idle, and prints where each resource runs.
     * The exit code is 1 on timeout or if the expectation is not met.
     *
     * @param cib the CIB to store
     * @param output the text for standard output before waiting
     * @param resources the resources whose state is printed afterwards
     * @param timeoutSeconds 0 for pcs's default of one hour
     */
    record ChangeAndWait(
            Element cib,
            String output,
            List<String> resources,
            Expectation expectation,
            long timeoutSeconds)
            implements RuntimeRequest {
        /** Copies the list. */
        public ChangeAndWait {
            resources = List.copyOf(resources);
        }
    }

    /**
     * Disables resources only if a simulation shows that no other resource would move (strict), or
     * would be stopped or demoted (not strict).
     *
     * @param cib the CIB with the resources disabled
     * @param resources those resources and their descendants
     * @param simulateOnly whether to only print the effects
     * @param brief whether to print only the names of the affected resources
     * @param waitSeconds how long to wait for them to stop; 0 for no limit, empty for no wait
     */
    record DisableSafely(
            Element cib,
            List<String> resources,
            boolean strict,
            boolean simulateOnly,
            boolean brief,
            Optional<Long> waitSeconds)
            implements RuntimeRequest {
        /** Copies the list. */
        public DisableSafely {
            resources = List.copyOf(resources);
        }
    }

    /**
     * Stops a resource, then runs a command on the resulting CIB. If none of the primitives is
     * running, the command runs immediately. If they do not stop, it does not run, and the exit
     * code is 1 with {@code Unable to stop: ID before deleting (re-run with --force to force
     * deletion)}.
     *
     * @param cib the CIB with the resource disabled
     * @param resource the resource to stop
     * @param primitives the primitives that must stop
     * @param args the command to run
     */
    record StopThenRun(Element cib, String resource, List<String> primitives, List<String> args)
            implements RuntimeRequest {
        /** Copies the lists. */
        public StopThenRun {
            primitives = List.copyOf(primitives);
            args = List.copyOf(args);
        }
    }

    /**
     * Runs a command that implicitly targets the local node.
     *
     * @param args the command, to which the local node's name is appended
     */
    record WithLocalNode(List<String> args) implements RuntimeRequest {
        /** Copies the list. */
        public WithLocalNode {
            args = List.copyOf(args);
        }
    }

    /** A request to the cluster as a whole or to its machines. */
    record OfCluster(ClusterRequest request) implements RuntimeRequest {}

    /**
     * Moves a resource without leaving a constraint: stores the CIB with a constraint, waits for
     * the move, runs the command that removes the constraint, and waits again. Refused in advance
     * if a simulation shows that the resource would then move back, or (strict) that other
     * resources would move.
     *
     * @param cib the CIB with the constraint
     * @param node the destination; empty for any node other than the current one
     * @param timeoutSeconds 0 for pcs's default of one hour
     * @param undo the command that removes the constraint
     */
    record MoveResource(
            Element cib,
            String resource,
            String node,
            boolean promoted,
            boolean strict,
            long timeoutSeconds,
            List<String> undo)
            implements RuntimeRequest {
        /** Copies the list. */
        public MoveResource {
            undo = List.copyOf(undo);
        }
    }

    /**
     * Restarts a resource.
     *
     * @param node the node on which to restart a clone's instance; empty for all nodes
     * @param timeoutSeconds 0 for the sum of the operation timeouts
     */
    record RestartResource(String resource, String node, long timeoutSeconds)
            implements RuntimeRequest {}

    /**
     * Runs an agent action locally, bypassing the cluster, and prints its output.
     *
     * @param action {@code start stop promote demote monitor}
     * @param force whether to run it even if the cluster runs the resource elsewhere
     */
    record RunAction(String resource, String action, boolean verbose, boolean force)
            implements RuntimeRequest {}

    /**
     * Prints resources and their locations, as {@code crm_mon} does. Also works on a CIB file.
     *
     * @param id a resource or a tag; empty for all
     * @param node restricts the output to this node; empty for all
     * @param stonith whether to show fence devices instead of other resources
     */
    record ShowResources(String id, String node, boolean hideInactive, boolean stonith)
            implements RuntimeRequest {}

    /**
     * Clears failed operations, so that the state is probed again.
     *
     * @param resource empty for all
     * @param node empty for all
     * @param operation empty for all
     * @param interval the operation's interval; empty for all
     * @param strict whether to affect only this resource, not its whole group or clone
     */
    record ForgetFailures(
            String resource, String node, String operation, String interval, boolean strict)
            implements RuntimeRequest {}

    /**
     * Clears the whole operation history, so that the state is probed again.
     *
     * @param resource empty for all
     * @param node empty for all
     * @param strict whether to affect only this resource, not its whole group or clone
     */
    record ForgetHistory(String resource, String node, boolean strict) implements RuntimeRequest {}

    /**
     * Moves resources to the nodes they would prefer without stickiness: simulates the placement,
     * adds {@code pcs-relocate-RESOURCE} constraints, waits, and removes them.
     *
     * @param resources empty for all
     * @param dryRun whether to only print the constraints
     */
    record Relocate(List<String> resources, boolean dryRun) implements RuntimeRequest {
        /** Copies the list. */
        public Relocate {
            resources = List.copyOf(resources);
        }
    }

    /** Prints where resources would run without stickiness. */
    record ShowRelocation() implements RuntimeRequest {}
}
