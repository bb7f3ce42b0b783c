/**
 * The grammar of pcs 0.11 as pure functions. The input is a CIB and a command line; the result is a
 * changed CIB, text, an error, or a request to the running cluster.
 *
 * <p>{@link io.aplomb.cluster.pcs.Pcs#run} is the entry point. Nothing here accesses files, the
 * clock or the network.
 *
 * <p>Source: the manual page pcs(8) of pcs 0.11.5, and that program's behaviour with {@code -f}.
 */
@NullMarked
package io.aplomb.cluster.pcs;

import org.jspecify.annotations.NullMarked;
