/** The command {@code aplomb volume}. */
@NullMarked
package io.aplomb.storage.volume.cli;

import org.jspecify.annotations.NullMarked;
