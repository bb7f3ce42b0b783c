/**
 * {@code aplomb system}, which shows, applies and undoes the operating system settings needed for
 * high availability.
 */
@NullMarked
package io.aplomb.doctor.hostconfig;

import org.jspecify.annotations.NullMarked;
