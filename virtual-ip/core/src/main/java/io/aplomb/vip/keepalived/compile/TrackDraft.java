package io.aplomb.vip.keepalived.compile;

import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Parsed list of the items that an instance or sync group tracks. */
final class TrackDraft {

    /** Type of a tracked item, with its maximum weight. */
    enum Kind {
        INTERFACE(253),
        SCRIPT(253),
        FILE(254),
        PROCESS(254);

        private final int maxWeight;

        Kind(int maxWeight) {
            this.maxWeight = maxWeight;
        }

        String keyword() {
            return "track_" + name().toLowerCase(Locale.ROOT);
        }

        /** Returns the keyword of the block that declares such an item. */
        String declaredBy() {
            return switch (this) {
                case INTERFACE -> "interface";
                case SCRIPT -> "vrrp_script";
                case FILE -> "track_file";
                case PROCESS -> "vrrp_track_process";
            };
        }
    }

    /**
     * Reference to a tracked item.
     *
     * @param weight null for the item's default
     */
    record Item(ConfigToken name, @Nullable Integer weight, @Nullable Boolean reverse) {}

    /** Draft that has tracked items. */
    interface Owner {
        TrackDraft tracking();
    }

    private final Map<Kind, List<Item>> items = new EnumMap<>(Kind.class);

    List<Item> of(Kind kind) {
        return items.getOrDefault(kind, List.of());
    }

    static <D extends Owner> void register(Registry<D> registry, BlockReader blocks) {
        for (Kind kind : Kind.values()) {
            registry.on(
                    kind.keyword(),
                    (line, draft) ->
                            blocks.items(
                                    line.block(),
                                    (item, tracking) -> tracking.read(item, kind),
                                    draft.tracking()));
        }
    }

    /** Tracks an interface without a weight, unless it is tracked already. */
    void addInterface(ConfigToken name) {
        if (of(Kind.INTERFACE).stream().noneMatch(item -> item.name().is(name.text()))) {
            items.computeIfAbsent(Kind.INTERFACE, _ -> new ArrayList<>())
                    .add(new Item(name, null, null));
        }
    }

    private static @Nullable Integer weight(Line line, Kind kind) {
        try {
            return (int) line.integer("a weight", -kind.maxWeight, kind.maxWeight);
        } catch (InvalidLineException invalid) {
            line.report(invalid, "the default weight is used");
            return null;
        }
    }

    private void read(Line line, Kind kind) throws InvalidLineException {
        ConfigToken name = line.take("a name");
        Integer weight = null;
        Boolean reverse = null;
        while (line.hasNext()) {
            ConfigToken option = line.take("an option");
            switch (option.text()) {
                case "weight" -> weight = weight(line, kind);
                case "reverse" -> reverse = true;
                case "noreverse", "no_reverse" -> reverse = false;
                default -> throw line.unknown(option, "option", List.of("weight", "reverse"));
            }
        }
        if (of(kind).stream().anyMatch(item -> item.name().is(name.text()))) {
            throw line.invalid(name, "'%s' is tracked twice".formatted(name.text()));
        }
        items.computeIfAbsent(kind, added -> new ArrayList<>())
                .add(new Item(name, weight, reverse));
    }
}
