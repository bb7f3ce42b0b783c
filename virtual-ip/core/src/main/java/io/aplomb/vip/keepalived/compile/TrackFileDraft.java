package io.aplomb.vip.keepalived.compile;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import io.aplomb.vip.keepalived.keyword.Scope;
import io.aplomb.vip.model.TrackFile;
import org.jspecify.annotations.Nullable;

/** Parsed {@code track_file} block. */
final class TrackFileDraft {

    private static final int MAX_WEIGHT = Integer.MAX_VALUE;

    final ConfigToken name;
    private @Nullable String path;
    private Weights.Weight weight = new Weights.Weight(1, false);
    private TrackFile.@Nullable InitialValue initial;

    TrackFileDraft(ConfigToken name) {
        this.name = name;
    }

    static Registry<TrackFileDraft> registry() {
        Registry<TrackFileDraft> registry = new Registry<>(Scope.TRACK_FILE);
        registry.on("file", (line, draft) -> draft.path = line.take("a path").text());
        registry.on("weight", (line, draft) -> draft.weight = Weights.read(line, MAX_WEIGHT));
        registry.on("init_file", TrackFileDraft::initial);
        return registry;
    }

    private static void initial(Line line, TrackFileDraft draft) throws InvalidLineException {
        long value = 0;
        boolean overwrite = false;
        while (line.hasNext()) {
            if (line.takeIf("overwrite")) {
                overwrite = true;
            } else {
                value = line.integer("a number", Integer.MIN_VALUE, Integer.MAX_VALUE);
            }
        }
        draft.initial = new TrackFile.InitialValue(value, overwrite);
    }

    /** Builds the model. Warns and returns null if no file is specified. */
    @Nullable TrackFile build(Diagnostics diagnostics) {
        if (path == null) {
            diagnostics.warning(
                    name.position(),
                    name.width(),
                    "track_file '%s' has no file and is ignored".formatted(name.text()),
                    "write file \"PATH\"");
            return null;
        }
        return new TrackFile(
                name.text(), path, weight.value(), weight.reverse(), initial, name.position());
    }
}
