/** The command {@code aplomb status}. */
@NullMarked
package io.aplomb.daemon.status;

import org.jspecify.annotations.NullMarked;
