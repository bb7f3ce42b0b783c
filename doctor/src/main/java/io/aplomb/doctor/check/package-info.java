/** Pure functions that derive problems from facts. */
@NullMarked
package io.aplomb.doctor.check;

import org.jspecify.annotations.NullMarked;
