/** The committed state of DRBD volumes, and the decisions about their two copies. */
@NullMarked
package io.aplomb.storage.drbd;

import org.jspecify.annotations.NullMarked;
