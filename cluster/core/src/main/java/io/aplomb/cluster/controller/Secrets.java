package io.aplomb.cluster.controller;

import static io.aplomb.cluster.controller.StateMachine.accepted;
import static io.aplomb.cluster.controller.StateMachine.refused;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The part of the state machine that stores and removes encrypted secrets. Pure. */
final class Secrets {
    /** Bounds the size of the state. */
    private static final int MAX_SECRETS = 500;

    private Secrets() {}

    static StateMachine.Applied set(ClusterState state, Command.SetSecret set) {
        StoredSecret known = state.secrets().get(set.name());
        if (set.expected() != null
                && (known == null || !known.ciphertext().equals(set.expected()))) {
            return refused(state, "secret '%s' was changed concurrently".formatted(set.name()));
        }
        if (known == null && state.secrets().size() >= MAX_SECRETS) {
            return refused(state, "there are already %d secrets".formatted(MAX_SECRETS));
        }
        Map<String, StoredSecret> all = new HashMap<>(state.secrets());
        all.put(set.name(), set.secret());
        return accepted(state.withSecrets(all));
    }

    static StateMachine.Applied remove(ClusterState state, String name) {
        Map<String, StoredSecret> all = new HashMap<>(state.secrets());
        if (all.remove(name) == null) {
            return refused(state, "there is no secret '%s'".formatted(name));
        }
        Set<String> users = SecretReferences.users(state.configuration(), name);
        return users.isEmpty()
                ? accepted(state.withSecrets(all))
                : refused(
                        state,
                        "secret '%s' is used by %s".formatted(name, String.join(", ", users)));
    }
}
