package io.aplomb.platform.plan;

import io.aplomb.api.admin.ReplicaSetSpec;
import io.aplomb.api.platform.DatabaseStatus;
import io.aplomb.databases.model.Engine;
import io.aplomb.databases.model.Option;
import io.aplomb.platform.compile.Operation;
import io.aplomb.platform.model.Valkey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The part of a plan for the applications' Valkey. It deletes no data. Not thread-safe. */
record ValkeySteps(Draft draft) {

    /** Adds the steps that the applications depend on. */
    void create() {
        draft.desired.platform().valkeys().forEach(this::create);
    }

    private void create(Valkey valkey) {
        Optional<DatabaseStatus> known =
                Health.set(draft.observed.snapshot(), valkey.set())
                        .filter(set -> !hasLostItsOnlyServer(set));
        // An interrupted setup is finished on the nodes with which it began.
        List<String> nodes = known.map(DataSteps::nodes).orElse(valkey.on());
        ReplicaSetSpec spec = spec(valkey, nodes);
        new RebuildSteps(draft).database(spec);
        perform(valkey, new Operation.CreateSet(spec, false), known.isEmpty());
        members(
                valkey,
                nodes.stream()
                        .filter(node -> known.isEmpty() || !draft.lost.contains(node))
                        .toList());
        Operation settings = new Operation.SetParameters(valkey.settings());
        if (!valkey.settings().isEmpty() || entry(valkey, settings).isPresent()) {
            perform(valkey, settings, known.isEmpty());
        }
    }

    private static ReplicaSetSpec spec(Valkey valkey, List<String> nodes) {
        Map<String, String> options = new LinkedHashMap<>();
        options.put(Option.PORT.label(), Integer.toString(valkey.port()));
        options.put(Option.LISTEN.label(), "cluster");
        options.put(Option.PASSWORD_SECRET.label(), valkey.secret());
        return new ReplicaSetSpec(
                valkey.set(), Engine.VALKEY.label(), nodes, nodes.getFirst(), options);
    }

    private void members(Valkey valkey, List<String> members) {
        for (String node : valkey.on()) {
            Operation addition = new Operation.AddReplica(node);
            if (!members.contains(node) || isUnfinished(valkey, addition)) {
                perform(valkey, addition, true);
            }
        }
        Set<String> machines = new TreeSet<>(members);
        machines.addAll(draft.observed.machines().keySet());
        for (String node : machines) {
            Operation removal = new Operation.RemoveReplica(node);
            if (!valkey.on().contains(node)
                    && (members.contains(node) || isUnfinished(valkey, removal))) {
                perform(valkey, removal, true);
            }
        }
    }

    private boolean isUnfinished(Valkey valkey, Operation operation) {
        return entry(valkey, operation).filter(entry -> !entry.done()).isPresent();
    }

    private Optional<Journal.Entry> entry(Valkey valkey, Operation operation) {
        return draft.observed.entry(new Operation.InValkey(valkey.set(), operation).key());
    }

    /** Adds an operation unless it is done. The cluster may show that it is needed again. */
    private void perform(Valkey valkey, Operation operation, boolean needed) {
        Operation inSet = new Operation.InValkey(valkey.set(), operation);
        if (needed) {
            draft.changes.add(new Step.Perform(inSet));
        } else {
            draft.perform(inSet);
        }
    }

    /** Adds the steps that stop the sets which no application uses any more. */
    void remove() {
        List<String> wanted = draft.desired.platform().valkeys().stream().map(Valkey::set).toList();
        for (Operation.InValkey creation : creations()) {
            String set = creation.set();
            if (!wanted.contains(set)) {
                draft.confirm("db:" + set, set + " stops; its data stays on the disks");
                draft.changes.add(removal(creation));
            }
        }
    }

    /** Returns whether a set is a Valkey with one server, as at a recovery site, which is lost. */
    boolean hasLostItsOnlyServer(DatabaseStatus set) {
        List<String> nodes = DataSteps.nodes(set);
        return nodes.size() == 1
                && draft.lost.containsAll(nodes)
                && creations().stream().anyMatch(creation -> creation.set().equals(set.name()));
    }

    /** Returns the steps that remove such a set, and asks. {@link #create} sets it up again. */
    List<Step> abandon(String set) {
        draft.confirm("db:" + set, set + " has lost its only server, and with it its data");
        return creations().stream()
                .filter(creation -> creation.set().equals(set))
                .map(ValkeySteps::removal)
                .toList();
    }

    private List<Operation.InValkey> creations() {
        List<Operation.InValkey> found = new ArrayList<>();
        for (Journal.Entry entry : draft.observed.journal().entries().values()) {
            if (entry.operation() instanceof Operation.InValkey inSet
                    && inSet.operation() instanceof Operation.CreateSet) {
                found.add(inSet);
            }
        }
        return found;
    }

    private static Step removal(Operation.InValkey creation) {
        return new Step.Forget(
                "remove %s from the cluster".formatted(creation.set()), creation, Optional.empty());
    }
}
