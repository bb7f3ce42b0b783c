/**
 * The platform file that {@code aplomb init} writes, from an application's own files and the user's
 * answers.
 */
@NullMarked
package io.aplomb.platform.init;

import org.jspecify.annotations.NullMarked;
