package io.aplomb.vip.model;

import io.aplomb.base.SourcePosition;
import org.jspecify.annotations.Nullable;

/**
 * Tracked file that contains a number: a {@code track_file} block. The number multiplied by the
 * weight is added to the priority. With weight 0, any non-zero number causes the fault state.
 *
 * @param weight default for references without their own weight; 1 unless configured
 * @param initial value written to the file at startup, or null
 */
public record TrackFile(
        String name,
        String path,
        int weight,
        boolean reverse,
        @Nullable InitialValue initial,
        SourcePosition position) {

    /**
     * The {@code init_file} setting.
     *
     * @param overwrite whether to overwrite an existing file
     */
    public record InitialValue(long value, boolean overwrite) {}
}
