package io.aplomb.databases.dump;

import io.aplomb.base.text.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What one server offers to an import. Immutable.
 *
 * @param roomBytes the space that can be filled before the server's disk counts as full
 * @param extensions the PostgreSQL extensions that are installed, and for each whether an import
 *     may create it
 */
public record ImportCapacity(
        String node, ServerVersion version, long roomBytes, Map<String, Boolean> extensions) {
    /** Returns a sentence, with its remedy, for each reason why this server cannot take a dump. */
    public List<String> obstacles(DumpSummary dump, long neededBytes) {
        List<String> obstacles = new ArrayList<>();
        for (String name : dump.extensions().keySet()) {
            Boolean allowed = extensions.get(name);
            if (allowed == null) {
                obstacles.add(
                        "%s lacks the extension %s; install its package, or drop it from the source"
                                .formatted(node, name));
            } else if (!allowed) {
                obstacles.add(
                        "only a superuser can create the extension %s; first add it to the database, as with 'extensions' in the platform file"
                                .formatted(name));
            }
        }
        if (roomBytes < neededBytes) {
            obstacles.add(
                    "%s has room for %s, and about %s are needed beside the present data; enlarge its disk"
                            .formatted(
                                    node,
                                    Amounts.size(Math.max(0, roomBytes)),
                                    Amounts.size(neededBytes)));
        }
        return obstacles;
    }
}
