/** The command {@code aplomb site}. */
@NullMarked
package io.aplomb.sites.cli;

import org.jspecify.annotations.NullMarked;
