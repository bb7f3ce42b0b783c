package io.aplomb.sites.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The part of a site's state that the administrator sets. Immutable.
 *
 * @param arbitration a standby site takes it from the active one
 * @param options the values that were set, by {@linkplain SiteOption#label label}
 */
public record Configuration(
        Optional<Arbitration> arbitration, List<Item> items, Map<String, String> options) {

    /** Copies the collections. */
    public Configuration {
        items = List.copyOf(items);
        options = Map.copyOf(options);
    }

    /** Returns the value of an option, or its default. */
    public String text(SiteOption option) {
        return options.getOrDefault(option.label(), option.defaultValue());
    }

    /** Returns the milliseconds of an option that is given in seconds. */
    public long millis(SiteOption option) {
        return Long.parseLong(text(option)) * 1000;
    }

    /** Returns the names of the items of a kind. */
    public List<String> names(Item.Kind kind) {
        return items.stream().filter(each -> each.kind() == kind).map(Item::name).toList();
    }

    /** Returns a copy with another arbitrator, or none. */
    public Configuration withArbitration(Optional<Arbitration> changed) {
        return new Configuration(changed, items, options);
    }

    /** Returns a copy that has an item. */
    public Configuration with(Item item) {
        return new Configuration(
                arbitration,
                Stream.concat(items.stream(), Stream.of(item)).distinct().toList(),
                options);
    }

    /** Returns a copy that lacks an item. */
    public Configuration without(Item item) {
        return new Configuration(
                arbitration, items.stream().filter(each -> !each.equals(item)).toList(), options);
    }

    /** Returns a copy with changed options, by label. */
    public Configuration withOptions(Map<String, String> changed) {
        Map<String, String> all = new HashMap<>(options);
        all.putAll(changed);
        return new Configuration(arbitration, items, all);
    }
}
