/** {@code aplomb doctor}: what would take the service down, and what to do about it. */
@NullMarked
package io.aplomb.doctor;

import org.jspecify.annotations.NullMarked;
