/**
 * The scheduler: reads the cluster state from a CIB, assigns every resource to a node, and builds a
 * graph of ordered actions. The input is immutable; the working state is mutated by one thread
 * during one call and lives only as long as the result.
 */
@NullMarked
package io.aplomb.cluster.schedule;

import org.jspecify.annotations.NullMarked;
