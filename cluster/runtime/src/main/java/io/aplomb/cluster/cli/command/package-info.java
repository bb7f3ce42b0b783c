/** The words of pcs, carried out on a running cluster or on a file. */
@NullMarked
package io.aplomb.cluster.cli.command;

import org.jspecify.annotations.NullMarked;
