/** The committed state of replicated volumes, their diagnosis, and the decisions about them. */
@NullMarked
package io.aplomb.storage.volume;

import org.jspecify.annotations.NullMarked;
