/**
 * The commands {@code aplomb simulate} and {@code aplomb explain}, which run the scheduler from the
 * command line.
 */
@NullMarked
package io.aplomb.cluster.cli.simulate;

import org.jspecify.annotations.NullMarked;
