/** The failures that a drill causes, and its report. Pure; all types are immutable. */
@NullMarked
package io.aplomb.platform.drill;

import org.jspecify.annotations.NullMarked;
