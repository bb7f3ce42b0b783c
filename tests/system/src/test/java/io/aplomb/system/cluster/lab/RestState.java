package io.aplomb.system.cluster.lab;

import io.aplomb.system.cluster.lab.ClusterView.Fencing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The state of a cluster at rest. Comparing two of them shows what happened in between.
 *
 * @param activations by resource, as observed from outside the cluster
 * @param fencings the fencing history
 */
public record RestState(
        String leader, Map<String, Activation> activations, List<Fencing> fencings) {
    /** Returns the activation of a resource, which must exist. */
    public Activation activation(String resource) {
        return Objects.requireNonNull(activations.get(resource), resource);
    }

    /** Returns the resources that are active on a machine. */
    public List<String> resourcesOn(String machine) {
        return activations.keySet().stream()
                .filter(resource -> activation(resource).machine().equals(machine))
                .toList();
    }

    /** Returns the resources that were restarted or moved since an earlier state. */
    public List<String> restartedSince(RestState earlier) {
        return activations.keySet().stream()
                .filter(each -> !activation(each).equals(earlier.activation(each)))
                .toList();
    }

    /** Returns the target of each fencing action since an earlier state. */
    public List<String> fencedSince(RestState earlier) {
        List<Fencing> added = new ArrayList<>(fencings);
        earlier.fencings.forEach(added::remove);
        return added.stream().map(Fencing::target).toList();
    }
}
