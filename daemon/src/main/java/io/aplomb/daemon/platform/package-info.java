/**
 * The status and the actions of the whole platform, for the console, {@code aplomb status} and the
 * other commands that ask several machines.
 */
@NullMarked
package io.aplomb.daemon.platform;

import org.jspecify.annotations.NullMarked;
