/** The checks of each entry machine by the other machines, and the decisions that follow. */
@NullMarked
package io.aplomb.platform.entry;

import org.jspecify.annotations.NullMarked;
