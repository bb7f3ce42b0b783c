/** The command {@code aplomb db}, which runs in the daemon. */
@NullMarked
package io.aplomb.databases.cli;

import org.jspecify.annotations.NullMarked;
