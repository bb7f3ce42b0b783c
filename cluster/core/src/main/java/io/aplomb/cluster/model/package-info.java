/**
 * The cluster information base (CIB) as an immutable tree: the form in which cluster configuration
 * and status are exchanged.
 */
@NullMarked
package io.aplomb.cluster.model;

import org.jspecify.annotations.NullMarked;
