/**
 * The replicated store: opaque commands that a majority commits and that every node applies in the
 * same order. Apache Ratis provides the consensus (Ongaro and Ousterhout, "In Search of an
 * Understandable Consensus Algorithm"). This package adapts it to small clusters and hides its
 * types from the rest of the program.
 */
@NullMarked
package io.aplomb.cluster.store;

import org.jspecify.annotations.NullMarked;
