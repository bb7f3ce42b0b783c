/** The command {@code aplomb mirror}, and the administration of mirrors. */
@NullMarked
package io.aplomb.storage.mirror.cli;

import org.jspecify.annotations.NullMarked;
