/** The committed state of a one-way copy of a directory, and the decisions about it. */
@NullMarked
package io.aplomb.storage.mirror;

import org.jspecify.annotations.NullMarked;
