/** The command {@code aplomb daemon}, which composes, starts and stops the parts of the daemon. */
@NullMarked
package io.aplomb.daemon;

import org.jspecify.annotations.NullMarked;
