package io.aplomb.sites.model;

import java.util.List;
import java.util.Map;

/**
 * The description from which an item is added to a site. Immutable.
 *
 * @param end this site's copy of a directory, as {@code NODE[,NODE...]:DIRECTORY}; otherwise empty
 * @param nodes the nodes of a standby site that get a copy of a database; otherwise none
 * @param options the options of that copy that name this site's paths, by label
 */
public record ItemSpec(Item item, String end, List<String> nodes, Map<String, String> options) {
    /** Copies the collections. */
    public ItemSpec {
        nodes = List.copyOf(nodes);
        options = Map.copyOf(options);
    }

    /** Creates the description of an item that is not the copy of a database. */
    public ItemSpec(Item item, String end) {
        this(item, end, List.of(), Map.of());
    }
}
