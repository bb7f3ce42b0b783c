package io.aplomb.storage.mirror;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The part of a mirror that only an administrator changes. Immutable.
 *
 * @param identity a random text that the marks of both directories contain
 * @param options the values that were set, by {@linkplain MirrorOption#label label}
 */
public record MirrorSettings(String name, String identity, Map<String, String> options) {

    /** Copies the map. */
    public MirrorSettings {
        options = Map.copyOf(options);
    }

    /** Returns the value of a numeric option, or {@link Long#MAX_VALUE} if it is off. */
    public long number(MirrorOption option) {
        return MirrorOption.number(text(option));
    }

    /** Returns the value of an option, or its default. */
    public String text(MirrorOption option) {
        return options.getOrDefault(option.label(), option.defaultValue());
    }

    /** Returns the patterns of the files that are not copied. */
    public List<String> excluded() {
        return Arrays.stream(text(MirrorOption.EXCLUDE).split(","))
                .filter(each -> !each.isEmpty())
                .toList();
    }

    /** Returns a copy with changed options, by label. */
    public MirrorSettings with(Map<String, String> changed) {
        Map<String, String> all = new HashMap<>(options);
        all.putAll(changed);
        return new MirrorSettings(name, identity, all);
    }
}
