/** Parsing and formatting of durations, dates and the numbers in them. */
@NullMarked
package io.aplomb.base.time;

import org.jspecify.annotations.NullMarked;
