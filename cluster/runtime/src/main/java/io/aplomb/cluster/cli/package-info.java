/**
 * Shared types of the cluster command-line programs: the invocation, its target and its failures.
 */
@NullMarked
package io.aplomb.cluster.cli;

import org.jspecify.annotations.NullMarked;
