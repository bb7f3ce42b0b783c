/** A running cluster node: its interface to the rest of the program, and its components. */
@NullMarked
package io.aplomb.cluster.node;

import org.jspecify.annotations.NullMarked;
