/** The table of the native commands, and the parser and the help that are derived from it. */
@NullMarked
package io.aplomb.base.command;

import org.jspecify.annotations.NullMarked;
