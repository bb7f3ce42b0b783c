/**
 * Conversion between CIB XML, as Pacemaker 1.1 to 2.1 write it, and {@link
 * io.aplomb.cluster.model.Element} trees.
 */
@NullMarked
package io.aplomb.cluster.cib;

import org.jspecify.annotations.NullMarked;
