package io.aplomb.platform.init.compose;

import io.aplomb.base.SourcePosition;

/** A value after interpolation, with its place. It can have {@link Marks}. */
record Setting(String text, SourcePosition position) {
    Setting with(String other) {
        return new Setting(other, position);
    }
}
