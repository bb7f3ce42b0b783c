/** The runs of rsync between two daemons, and the directory trees that they copy. */
@NullMarked
package io.aplomb.storage.rsync;

import org.jspecify.annotations.NullMarked;
