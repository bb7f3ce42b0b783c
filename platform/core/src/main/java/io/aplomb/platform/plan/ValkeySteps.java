package io.aplomb.platform.plan;

import io.aplomb.api.admin.ReplicaSetSpec;
import io.aplomb.api.platform.DatabaseStatus;
import io.aplomb.databases.model.Engine;
import io.aplomb.databases.model.Option;
import io.aplomb.platform.compile.PlatformOperation;
import io.aplomb.platform.model.Valkey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
        new RebuildSteps(draft).valkey(valkey.set());
        draft.create(new PlatformOperation.CreateSet(spec, false), known.isPresent());
        SetSteps set = new SetSteps(draft, valkey.set());
        if (known.isPresent()) {
            set.members(valkey.on(), nodes);
        }
        set.parameters(valkey.settings());
        if (draft.observed.isUpgraded()) {
            draft.perform(new PlatformOperation.ConfigureSet(valkey.set(), valkey.options()));
        } else if (valkey.isDurable()) {
            draft.notes.add(
                    "%s can lose its last writes until all machines have this release; apply the file again then"
                            .formatted(valkey.set()));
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

    /** Adds the steps that stop the sets which no application uses any more. */
    void remove() {
        List<String> wanted = draft.desired.platform().valkeys().stream().map(Valkey::set).toList();
        for (PlatformOperation.CreateSet creation : creations()) {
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

    private List<PlatformOperation.CreateSet> creations() {
        return draft.observed.journal().sets().stream()
                .filter(creation -> !creation.isInDatabase())
                .toList();
    }

    private static Step removal(PlatformOperation.CreateSet creation) {
        return new Step.Forget(
                "remove %s from the cluster".formatted(creation.set()), creation, Optional.empty());
    }
}
