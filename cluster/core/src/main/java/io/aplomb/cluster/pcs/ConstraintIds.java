package io.aplomb.cluster.pcs;

import java.util.List;

/**
 * Validates user-supplied ids of constraints and rules, and generates ids for constraints with
 * sets.
 */
final class ConstraintIds {

    private ConstraintIds() {}

    /** Rejects an invalid or duplicate id, with the message of pcs's older commands. */
    static void requireNew(String id, String description, Invocation call) {
        requireForm(id, description);
        if (call.cib().exists(id)) {
            throw InvalidCommand.because(
                    "id '" + id + "' is already in use, please specify another one");
        }
    }

    /** Like {@link #requireNew}, with the message of pcs's set and ticket commands. */
    static void requireNewInSet(String id, Invocation call) {
        requireForm(id, "constraint id");
        if (call.cib().exists(id)) {
            throw InvalidCommand.because("'" + id + "' already exists");
        }
    }

    static void requireForm(String id, String description) {
        Reports found = new Reports(false);
        Ids.check(id, description, found);
        if (found.hasErrors()) {
            throw InvalidCommand.because(found.lines().getFirst().substring("Error: ".length()));
        }
    }

    /** Builds an id from the first and last letters of the first three resources, as pcs does. */
    static String proposedForSets(String kind, List<String> resources) {
        StringBuilder letters = new StringBuilder();
        for (String id : resources.subList(0, Math.min(3, resources.size()))) {
            if (id.isEmpty()) {
                throw InvalidCommand.because("'' does not exist");
            }
            letters.append(id.charAt(0)).append(id.charAt(id.length() - 1));
        }
        return kind + "_set_" + letters;
    }
}
