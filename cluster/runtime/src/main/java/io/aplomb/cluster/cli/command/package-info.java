/** Execution of pcs commands against a running cluster or a CIB file. */
@NullMarked
package io.aplomb.cluster.cli.command;

import org.jspecify.annotations.NullMarked;
