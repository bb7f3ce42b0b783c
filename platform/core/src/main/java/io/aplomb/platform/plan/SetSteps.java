package io.aplomb.platform.plan;

import io.aplomb.platform.compile.PlatformOperation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The part of a plan for the members and the parameters of one replica set, of any engine. Not
 * thread-safe.
 */
record SetSteps(Draft draft, String set) {
    /**
     * Plans the additions and then the removals of members, including those that were interrupted.
     * {@link RemovalSteps} removes the members on lost machines.
     *
     * @param wanted the machines that the file names
     * @param members the machines that the set has
     * @return the operations that were added
     */
    List<PlatformOperation> members(List<String> wanted, List<String> members) {
        Set<String> leaving = new LinkedHashSet<>(members);
        Set<String> joined = new LinkedHashSet<>(members);
        joined.removeAll(draft.lost);
        for (Journal.Entry entry : draft.observed.journal().entries().values()) {
            if (!entry.done()
                    && entry.operation() instanceof PlatformOperation.InSet it
                    && it.set().equals(set)) {
                if (it instanceof PlatformOperation.AddReplica addition) {
                    joined.remove(addition.node());
                } else if (it instanceof PlatformOperation.RemoveReplica removal) {
                    joined.remove(removal.node());
                    leaving.add(removal.node());
                }
            }
        }
        List<PlatformOperation> operations = new ArrayList<>();
        for (String node : wanted) {
            if (!joined.contains(node)) {
                operations.add(new PlatformOperation.AddReplica(set, node));
            }
        }
        for (String node : leaving) {
            if (!wanted.contains(node) && !draft.lost.contains(node)) {
                operations.add(new PlatformOperation.RemoveReplica(set, node));
            }
        }
        operations.forEach(draft::repeat);
        return operations;
    }

    /** Plans the parameters of the servers, unless the set has never had any. */
    void parameters(Map<String, String> settings) {
        PlatformOperation operation = new PlatformOperation.SetParameters(set, settings);
        if (!settings.isEmpty() || draft.observed.entry(operation.key()).isPresent()) {
            draft.perform(operation);
        }
    }
}
