/** The command {@code aplomb backup}. */
@NullMarked
package io.aplomb.storage.backup.cli;

import org.jspecify.annotations.NullMarked;
