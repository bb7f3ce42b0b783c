/**
 * {@code aplomb doctor}, which reports problems that could take the service down and how to fix
 * them.
 */
@NullMarked
package io.aplomb.doctor;

import org.jspecify.annotations.NullMarked;
