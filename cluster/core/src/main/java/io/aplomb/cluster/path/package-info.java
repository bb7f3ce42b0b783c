/**
 * The measurement of the network paths between the nodes, and the choice of the nodes that serve
 * while some paths are faulty. See docs/internals/paths.md. Pure.
 */
@NullMarked
package io.aplomb.cluster.path;

import org.jspecify.annotations.NullMarked;
