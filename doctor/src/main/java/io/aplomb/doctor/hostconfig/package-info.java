/**
 * {@code aplomb system}: what availability needs of the operating system, shown, put in force on
 * request, and taken back.
 */
@NullMarked
package io.aplomb.doctor.hostconfig;

import org.jspecify.annotations.NullMarked;
