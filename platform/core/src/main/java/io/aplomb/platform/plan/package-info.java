/**
 * The difference between a compiled platform and a cluster, as a list of steps, and the analysis of
 * what remains unprotected. Pure.
 */
@NullMarked
package io.aplomb.platform.plan;

import org.jspecify.annotations.NullMarked;
