/** Tests of the console and the timeline. */
@NullMarked
package io.aplomb.system.console;

import org.jspecify.annotations.NullMarked;
