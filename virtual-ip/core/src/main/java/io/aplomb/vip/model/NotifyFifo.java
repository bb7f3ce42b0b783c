package io.aplomb.vip.model;

import io.aplomb.base.SourcePosition;
import org.jspecify.annotations.Nullable;

/**
 * FIFO to which the daemon writes one line per state change.
 *
 * @param owner owner of the FIFO if the daemon creates it, or null for the daemon's user
 * @param reader script that the daemon starts with the FIFO's path as last argument, or null
 */
public record NotifyFifo(
        String path,
        @Nullable ScriptUser owner,
        @Nullable Script reader,
        SourcePosition position) {}
